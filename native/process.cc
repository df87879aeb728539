// The addon process.node: system calls that Node.js does not offer.
#include <napi.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <cstring>
#include <string>

namespace {

// flock(fd) returns false if another process holds the lock. The kernel releases it when this process ends.
Napi::Value Flock(const Napi::CallbackInfo& info) {
  const Napi::Env env = info.Env();
  const int fd = info[0].As<Napi::Number>();
  if (flock(fd, LOCK_EX | LOCK_NB) == 0) return Napi::Boolean::New(env, true);
  if (errno == EWOULDBLOCK) return Napi::Boolean::New(env, false);
  Napi::Error::New(env, std::string("flock: ") + strerror(errno)).ThrowAsJavaScriptException();
  return env.Undefined();
}

// exit(code). process.exit() would wait for threads that are blocked by a stuck disk.
Napi::Value Exit(const Napi::CallbackInfo& info) { _exit(info[0].As<Napi::Number>().Int32Value()); }

// notify(address, text) sends a datagram like sd_notify(3), without blocking. Returns the error, if any.
Napi::Value Notify(const Napi::CallbackInfo& info) {
  const std::string address = info[0].As<Napi::String>();
  const std::string text = info[1].As<Napi::String>();
  sockaddr_un to{};
  to.sun_family = AF_UNIX;
  if (address.size() >= sizeof to.sun_path) {
    return Napi::String::New(info.Env(), strerror(ENAMETOOLONG));
  }
  std::memcpy(to.sun_path, address.data(), address.size());
  // The name of an abstract socket begins with a zero byte.
  if (to.sun_path[0] == '@') to.sun_path[0] = '\0';
  const auto length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + address.size());

  const int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  const ssize_t sent =
      sendto(fd, text.data(), text.size(), MSG_DONTWAIT | MSG_NOSIGNAL, reinterpret_cast<const sockaddr*>(&to), length);
  const int error = sent < 0 ? errno : 0;
  close(fd);
  if (error == 0) return info.Env().Undefined();
  return Napi::String::New(info.Env(), strerror(error));
}

Napi::Object Init(Napi::Env env, Napi::Object exports) {
  exports["flock"] = Napi::Function::New(env, Flock);
  exports["exit"] = Napi::Function::New(env, Exit);
  exports["notify"] = Napi::Function::New(env, Notify);
  return exports;
}

}  // namespace

NODE_API_MODULE(process, Init)
