// Finds the socket on which corosync accepts the clients of a service. Unlike corosync's process and its PID file, it is
// visible from a container that shares corosync's network.
#ifndef NATIVE_LISTENER_H_
#define NATIVE_LISTENER_H_

#include <cstdint>
#include <cstdio>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>

// libqb pads an abstract name with zero bytes, which the kernel shows as "@", or unchanged before Linux 4.9. With
// /etc/libqb/force-filesystem-sockets, the name is a path instead, in a folder that the distribution chooses.
inline bool IsSocketOf(const std::string& service, std::string_view name) {
  while (name.ends_with('@') || name.ends_with('\0')) name.remove_suffix(1);
  return name == "@" + service || name.ends_with("/" + service);
}

// Returns nothing if no corosync listens in this network namespace. The kernel numbers the sockets of all namespaces from
// one counter, so each start of corosync gives another inode.
inline std::optional<std::uint32_t> ListenerInode(const std::string& service) {
  // This is __SO_ACCEPTCON. The sockets of accepted connections have the same name, but lack this flag.
  constexpr unsigned kListening = 1 << 16;
  std::ifstream sockets("/proc/self/net/unix");
  for (std::string line; std::getline(sockets, line);) {
    unsigned flags = 0;
    std::uint32_t inode = 0;
    int name_start = 0;
    // The columns are Num, RefCount, Protocol, Flags, Type, St, Inode and Path.
    if (std::sscanf(line.c_str(), "%*s %*s %*s %x %*s %*s %u %n", &flags, &inode, &name_start) != 2) continue;
    if ((flags & kListening) != 0 && IsSocketOf(service, std::string_view(line).substr(name_start))) return inode;
  }
  return std::nullopt;
}

#endif  // NATIVE_LISTENER_H_
