// A replacement of libvotequorum and libcmap for tests, to be preloaded. Sends each call as one line to the Unix socket
// STANDIN, where standin.ts answers. Aborts at a call that the manual pages do not allow.
#include <corosync/cmap.h>
#include <corosync/votequorum.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <map>
#include <mutex>
#include <sstream>
#include <string>
#include <vector>

namespace {

struct Client {
  int fd;  // messages to be dispatched, one a line; a hang-up is the end of corosync
  const votequorum_callbacks_t* callbacks;
};

std::mutex mutex;  // guards all below
// It is never destroyed, because a thread of the addon can still use it while the process exits.
auto& clients = *new std::map<std::uint64_t, Client>;
std::uint64_t last_handle = 0;

int Send(const std::string& line) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  std::strncpy(address.sun_path, std::getenv("STANDIN"),
               sizeof address.sun_path - 1);
  const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  connect(fd, reinterpret_cast<sockaddr*>(&address), sizeof address);
  send(fd, (line + "\n").data(), line.size() + 1, MSG_NOSIGNAL);
  return fd;
}

// The answer starts with a cs_error_t. Without an answer, corosync has ended.
cs_error_t Call(const std::string& line, std::istringstream& answer) {
  const int fd = Send(line);
  std::string text;
  char byte = 0;
  while (read(fd, &byte, 1) == 1 && byte != '\n') text += byte;
  close(fd);
  answer.str(text);
  int code = CS_ERR_LIBRARY;
  answer >> code;
  return static_cast<cs_error_t>(code);
}

cs_error_t Call(const std::string& line) {
  std::istringstream ignored;
  return Call(line, ignored);
}

std::uint64_t AddClient(const votequorum_callbacks_t* callbacks) {
  const int fd = Send("messages");
  char ready = 0;
  static_cast<void>(!read(fd, &ready, 1));
  const std::lock_guard lock(mutex);
  clients[++last_handle] = {fd, callbacks};
  return last_handle;
}

int FdOf(std::uint64_t handle) {
  const std::lock_guard lock(mutex);
  if (!clients.contains(handle)) std::abort();
  return clients.at(handle).fd;
}

cs_error_t RemoveClient(std::uint64_t handle) {
  close(FdOf(handle));
  const std::lock_guard lock(mutex);
  clients.erase(handle);
  return CS_OK;
}

template <typename Number>
std::vector<Number> Rest(std::istringstream& in) {
  std::vector<Number> numbers;
  for (Number number{}; in >> number;) numbers.push_back(number);
  return numbers;
}

}  // namespace

extern "C" {

cs_error_t votequorum_initialize(votequorum_handle_t* handle,
                                 votequorum_callbacks_t* callbacks) {
  if (callbacks == nullptr) std::abort();
  const cs_error_t code = Call("votequorum_initialize");
  if (code == CS_OK) *handle = AddClient(callbacks);
  return code;
}

cs_error_t votequorum_finalize(votequorum_handle_t handle) {
  Call("votequorum_finalize");
  return RemoveClient(handle);
}

cs_error_t votequorum_fd_get(votequorum_handle_t handle, int* fd) {
  *fd = FdOf(handle);
  return CS_OK;
}

cs_error_t votequorum_trackstart(votequorum_handle_t, std::uint64_t,
                                 unsigned int) {
  return Call("votequorum_trackstart");
}

cs_error_t votequorum_getinfo(votequorum_handle_t, unsigned int node_id,
                              struct votequorum_info* info) {
  std::istringstream in;
  const cs_error_t code =
      Call("votequorum_getinfo " + std::to_string(node_id), in);
  // Like the real library, returns garbage for missing fields.
  std::memset(static_cast<void*>(info), 0xa5, sizeof *info);
  if (code != CS_OK) return code;
  in >> info->node_id >> info->node_state >> info->node_votes >>
      info->node_expected_votes >> info->highest_expected >>
      info->total_votes >> info->quorum >> info->flags >> info->qdevice_votes;
  return code;
}

// "quorum QUORATE ID STATE ...", "nodelist RING_NODE_ID ID ..." or "unknown": a message that
// this library does not know. "unreadable" is never consumed. Only supports CS_DISPATCH_ALL.
cs_error_t votequorum_dispatch(votequorum_handle_t handle,
                               cs_dispatch_flags_t) {
  votequorum_callbacks_t callbacks{};
  {
    const std::lock_guard lock(mutex);
    callbacks = *clients.at(handle).callbacks;
  }
  const int fd = FdOf(handle);
  while (true) {
    std::string line(4096, '\0');
    const ssize_t size =
        recv(fd, line.data(), line.size(), MSG_PEEK | MSG_DONTWAIT);
    if (size < 0) return CS_OK;
    if (size == 0) return CS_ERR_LIBRARY;
    line.resize(line.find('\n') + 1);
    if (line == "unreadable\n") return CS_ERR_TOO_BIG;
    recv(fd, line.data(), line.size(), 0);

    std::istringstream in(line);
    std::string kind;
    std::uint32_t first = 0;
    in >> kind >> first;
    auto rest = Rest<std::uint32_t>(in);
    const auto count = static_cast<std::uint32_t>(rest.size());
    if (kind == "quorum") {
      callbacks.votequorum_quorum_notify_fn(
          handle, 0, first, count / 2,
          reinterpret_cast<votequorum_node_t*>(rest.data()));
    } else if (kind == "nodelist") {
      callbacks.votequorum_nodelist_notify_fn(handle, 0, {first, 1}, count,
                                              rest.data());
    } else {
      return CS_ERR_LIBRARY;
    }
  }
}

cs_error_t cmap_initialize(cmap_handle_t* handle) {
  const cs_error_t code = Call("cmap_initialize");
  if (code == CS_OK) *handle = AddClient(nullptr);
  return code;
}

cs_error_t cmap_initialize_map(cmap_handle_t* handle, cmap_map_t map) {
  const cs_error_t code = Call("cmap_initialize_map " + std::to_string(map));
  if (code == CS_OK) *handle = AddClient(nullptr);
  return code;
}

cs_error_t cmap_finalize(cmap_handle_t handle) { return RemoveClient(handle); }

cs_error_t cmap_fd_get(cmap_handle_t handle, int* fd) {
  *fd = FdOf(handle);
  return CS_OK;
}

// The answer is a cmap_value_types_t and the bytes of the value as numbers.
cs_error_t cmap_get(cmap_handle_t, const char* key, void* value, size_t* size,
                    cmap_value_types_t* type) {
  std::istringstream in;
  const cs_error_t code = Call(std::string("cmap_get ") + key, in);
  if (code != CS_OK) return code;
  int number = 0;
  in >> number;
  *type = static_cast<cmap_value_types_t>(number);
  const auto bytes = Rest<int>(in);
  if (bytes.size() > *size) return CS_ERR_INVALID_PARAM;
  for (std::size_t i = 0; i < bytes.size(); i++) {
    static_cast<unsigned char*>(value)[i] =
        static_cast<unsigned char>(bytes[i]);
  }
  return CS_OK;
}

}  // extern "C"
