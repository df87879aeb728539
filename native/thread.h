// A thread that is connected to corosync, with a queue of events for JavaScript. Used by both corosync addons.
#ifndef NATIVE_THREAD_H_
#define NATIVE_THREAD_H_

#include <corosync/corotypes.h>
#include <napi.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <cmath>
#include <condition_variable>
#include <cstdint>
#include <ctime>
#include <deque>
#include <fstream>
#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <utility>

// A time on CLOCK_REALTIME and CLOCK_MONOTONIC, in milliseconds.
struct Instant {
  double realtime_ms;
  double monotonic_ms;
};

inline double ClockMs(clockid_t clock) {
  timespec time{};
  clock_gettime(clock, &time);
  return static_cast<double>(time.tv_sec) * 1e3 + static_cast<double>(time.tv_nsec) / 1e6;
}

inline Instant Now() { return {ClockMs(CLOCK_REALTIME), ClockMs(CLOCK_MONOTONIC)}; }

// `fill` adds the other fields on the JavaScript thread.
struct Event {
  const char* kind;
  Instant at;
  std::function<void(Napi::Object&)> fill;
  // It only confirms what JavaScript knows, so it need not wake JavaScript while the cluster is quiet.
  bool can_wait = false;
};

inline Napi::Object InstantToObject(Napi::Env env, const Instant& instant) {
  auto object = Napi::Object::New(env);
  object["realtimeMs"] = instant.realtime_ms;
  object["monotonicMs"] = instant.monotonic_ms;
  return object;
}

// Returns { kind, at, ... }.
inline Napi::Object EventToObject(Napi::Env env, const Event& event) {
  auto object = Napi::Object::New(env);
  object["kind"] = event.kind;
  object["at"] = InstantToObject(env, event.at);
  event.fill(object);
  return object;
}

// A failed call of a corosync library.
struct Failure {
  const char* call;
  cs_error_t code;
};

inline Event ToEvent(const char* kind, const Failure& failure) {
  return {kind, Now(), [failure](Napi::Object& event) {
            event["call"] = failure.call;
            event["code"] = cs_strerror(failure.code);
          }};
}

template <typename Items, typename ToValue>
Napi::Array ToArray(Napi::Env env, const Items& items, ToValue to_value) {
  auto array = Napi::Array::New(env, items.size());
  std::uint32_t index = 0;
  for (const auto& item : items) array[index++] = to_value(env, item);
  return array;
}

// A frozen corosync blocks its clients for ever. So this thread is detached and shares ownership of everything it uses.
class Thread {
 public:
  // Runs `run` on a new thread. Calls `notify` on the JavaScript thread when there are events. Does not keep the
  // process running.
  static std::shared_ptr<Thread> Start(Napi::Env env, Napi::Function notify, std::function<void(Thread&)> run) {
    auto thread = std::make_shared<Thread>();
    auto* const share = new std::shared_ptr<Thread>(thread);
    napi_create_threadsafe_function(env, notify, nullptr, Napi::String::New(env, "corosync"), 1, 1, share,
                                    OnNotifyReleased, nullptr, nullptr, &thread->notify_);
    napi_unref_threadsafe_function(env, thread->notify_);
    napi_add_env_cleanup_hook(env, OnEnvironmentExit, share);
    std::thread([thread, run = std::move(run)] {
      run(*thread);
      thread->End();
    }).detach();
    return thread;
  }

  // Returns a NativeThread, see src/corosync/addon.ts.
  static Napi::Object ToObject(Napi::Env env, const std::shared_ptr<Thread>& thread) {
    auto object = Napi::Object::New(env);
    object["take"] = Napi::Function::New(
        env, [thread](const Napi::CallbackInfo& info) -> Napi::Value { return thread->Take(info.Env()); });
    object["newestQueuedMs"] = Napi::Function::New(env, [thread](const Napi::CallbackInfo& info) -> Napi::Value {
      const std::lock_guard lock(thread->mutex_);
      if (thread->queue_.empty()) return info.Env().Undefined();
      return Napi::Number::New(info.Env(), thread->queue_.back().at.monotonic_ms);
    });
    object["setQuiet"] = Napi::Function::New(
        env, [thread](const Napi::CallbackInfo& info) { thread->SetQuiet(info[0].As<Napi::Boolean>()); });
    object["stop"] = Napi::Function::New(env, [thread](const Napi::CallbackInfo&) { thread->Stop(); });
    object["isRunning"] = Napi::Function::New(env, [thread](const Napi::CallbackInfo& info) -> Napi::Value {
      const std::lock_guard lock(thread->mutex_);
      return Napi::Boolean::New(info.Env(), thread->is_running_);
    });
    object["hasOverflowed"] = Napi::Function::New(env, [thread](const Napi::CallbackInfo& info) -> Napi::Value {
      const std::lock_guard lock(thread->mutex_);
      return Napi::Boolean::New(info.Env(), thread->has_overflowed_);
    });
    return object;
  }

  Thread() = default;
  Thread(const Thread&) = delete;
  Thread& operator=(const Thread&) = delete;
  ~Thread() { close(wake_fd_); }

  // Can be called from any thread.
  void Wake() { eventfd_write(wake_fd_, 1); }

  // Call the following only from `run`.
  bool IsStopping() const { return is_stopping_; }

  // Waits for `events` of `fd`, Wake() or the timeout. Returns the events of `fd`, including POLLHUP and POLLERR.
  short Wait(int fd, short events, double timeout_ms) {
    pollfd fds[] = {{fd, events, 0}, {wake_fd_, POLLIN, 0}};
    // Rounded up, because waking up slightly too early would mean waking up twice.
    poll(fds, 2, static_cast<int>(std::ceil(timeout_ms)));
    eventfd_t ignored = 0;
    if (fds[1].revents != 0) eventfd_read(wake_fd_, &ignored);
    return fds[0].revents;
  }

  // `has_more` means that another event follows immediately, and both should be taken together.
  void Push(Event event, bool has_more = false) {
    const std::lock_guard lock(mutex_);
    const bool can_wait = is_quiet_ && event.can_wait;
    // corosync never repeats a callback, so the events after a lost one would give a wrong state. The thread ends
    // instead, and its successor learns the whole state by connecting.
    if (has_overflowed_ || queue_.size() == kMaxQueued) {
      has_overflowed_ = true;
      Stop();
    } else {
      queue_.push_back(std::move(event));
    }
    has_more_ = has_more;
    changed_.notify_all();
    if (!can_wait || has_overflowed_) Notify();
  }

 private:
  // Enough for a quarter of an hour of polls while JavaScript hangs.
  static constexpr std::size_t kMaxQueued = 1'000;
  // Usually the next event takes 0.1 ms. It never comes if corosync has just frozen.
  static constexpr std::chrono::milliseconds kFollowsWithin{5};
  // A thread that still runs during process cleanup can crash it. main.ts exits without cleanup.
  static constexpr std::chrono::seconds kExitPatience{2};

  Napi::Value Take(Napi::Env env) {
    std::deque<Event> events;
    {
      std::unique_lock lock(mutex_);
      if (!queue_.empty()) {
        changed_.wait_for(lock, kFollowsWithin, [this] { return !has_more_; });
      }
      events.swap(queue_);
    }
    return ToArray(env, events, EventToObject);
  }

  void SetQuiet(bool is_quiet) {
    const std::lock_guard lock(mutex_);
    const bool has_quiet_ended = std::exchange(is_quiet_, is_quiet) && !is_quiet;
    if (has_quiet_ended && !queue_.empty()) Notify();
  }

  // Call it with the mutex.
  void Notify() {
    if (notify_ != nullptr) napi_call_threadsafe_function(notify_, nullptr, napi_tsfn_nonblocking);
  }

  void Stop() {
    is_stopping_ = true;
    Wake();
  }

  void End() {
    const std::lock_guard lock(mutex_);
    if (notify_ != nullptr) {
      napi_release_threadsafe_function(notify_, napi_tsfn_release);
    }
    notify_ = nullptr;
    has_more_ = false;
    is_running_ = false;
    changed_.notify_all();
  }

  // Afterwards Node.js releases `notify_` itself.
  static void OnEnvironmentExit(void* share) {
    const std::shared_ptr<Thread> thread = *static_cast<std::shared_ptr<Thread>*>(share);
    thread->Stop();
    std::unique_lock lock(thread->mutex_);
    thread->notify_ = nullptr;
    thread->changed_.wait_for(lock, kExitPatience, [&] { return !thread->is_running_; });
  }

  static void OnNotifyReleased(napi_env env, void* share, void* /*context*/) {
    napi_remove_env_cleanup_hook(env, OnEnvironmentExit, share);
    delete static_cast<std::shared_ptr<Thread>*>(share);
  }

  const int wake_fd_ = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
  std::atomic<bool> is_stopping_{false};

  std::mutex mutex_;  // guards all below
  std::condition_variable changed_;
  std::deque<Event> queue_;
  bool has_more_ = false;
  bool is_quiet_ = false;
  bool has_overflowed_ = false;
  bool is_running_ = true;
  napi_threadsafe_function notify_ = nullptr;
};

// Returns the shared memory files that this process has mapped for its connections to a service of corosync. The first
// number in a path is the process ID of corosync:
//   /dev/shm/qb-731-820-28-mhvHKz/qb-request-votequorum-data    libqb 1.0.4 and newer
//   /dev/shm/qb-votequorum-request-731-820-28-data              older versions, without a folder for each connection
inline std::set<std::string> ShmFiles(const std::string& service) {
  std::set<std::string> files;
  std::ifstream maps("/proc/self/maps");
  for (std::string line; std::getline(maps, line);) {
    const auto start = line.find('/');
    if (start == std::string::npos) continue;
    const std::string path = line.substr(start);
    if (path.starts_with("/dev/shm/qb-") && path.find(service, path.rfind('/')) != std::string::npos) {
      files.insert(path);
    }
  }
  return files;
}

// Removes the files that ShmFiles() has listed. If corosync is killed, libqb can leave them behind, which wastes about
// 3 MiB for each connection. Other programs use /dev/shm too, so a connection's folder is removed only if it is empty.
inline void RemoveShmFiles(const std::set<std::string>& files) {
  for (const auto& file : files) {
    unlink(file.c_str());
    const std::string folder = file.substr(0, file.rfind('/'));
    if (folder != "/dev/shm") rmdir(folder.c_str());
  }
}

#endif  // NATIVE_THREAD_H_
