// Requests that never stay unread in corosync. Used by both corosync addons.
//
// corosync stops reading from its established connections during a sync (except those of votequorum), and while totem's
// send queue is full. libqb keeps polling their sockets, so a single unread request makes corosync spin at real-time
// priority. The client libraries neither show that state nor time out. So a request that stays unread is withdrawn by
// shutting down its socket. The next one opens a new connection, which corosync serves in either state.
//
// The manual pages offer no way to do this: they name the socket only as something to poll. With a library that uses it
// differently, no request looks unread, and none is withdrawn.
#ifndef NATIVE_CLIENT_H_
#define NATIVE_CLIENT_H_

#include <linux/sockios.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <deque>
#include <iterator>
#include <optional>
#include <vector>

#include "thread.h"

// cmap_handle_t or votequorum_handle_t
using Handle = std::uint64_t;

struct Library {
  const char* initialize_name;
  cs_error_t (*initialize)(Handle*);
  cs_error_t (*fd_get)(Handle, int*);
  cs_error_t (*finalize)(Handle);
  // cmap_initialize_map() sets the handle, and then sends a request that can stay unread like any other. If that fails,
  // the handle stays open. Should it be invalid instead, libcmap answers CS_ERR_BAD_HANDLE.
  bool sets_handle_early = false;
};

// A handle, and a thread for its blocking calls. After a withdrawal or the exit of corosync, a call keeps that thread for
// up to 2 s, until libqb looks at the socket. Handing work to the thread costs more than a request, so it takes several
// calls at once.
class Channel {
 public:
  using Call = std::function<cs_error_t(Handle)>;

  struct Outcome {
    std::size_t succeeded;
    // Of the last call. Nothing if its request was withdrawn: then the channel is of no further use.
    std::optional<cs_error_t> code;
  };

  explicit Channel(const Library& library) : library_(library) {}
  ~Channel() {
    {
      const std::lock_guard lock(mutex_);
      is_closing_ = true;
    }
    changed_.notify_all();
    thread_.join();
    if (HasHandle()) library_.finalize(handle_);
  }
  Channel(const Channel&) = delete;
  Channel& operator=(const Channel&) = delete;

  // The call that must be run first.
  Call Initialize() {
    return [this](Handle) {
      const cs_error_t code = library_.initialize(&handle_);
      is_initialized_ = code == CS_OK;
      return code;
    };
  }

  // Runs the calls in order, until one fails, its request has been unread for `patience`, or corosync hangs up.
  Outcome Run(std::deque<Call> calls, std::chrono::milliseconds patience) {
    // The thread is still in the call during which corosync hung up.
    if (!IsIdle()) return {0, CS_ERR_LIBRARY};
    const std::size_t count = calls.size();
    Start(std::move(calls));
    std::unique_lock lock(mutex_);
    // Looks twice, because it may be this process that was not scheduled.
    bool was_unread = false;
    auto watched_began_at = began_at_;
    auto looked_at = began_at_;
    while (!changed_.wait_until(lock, looked_at + patience / 2, [this] { return !is_busy_; })) {
      // The library would return the same code, but until then the last answers would count as current.
      if (HasHungUp()) return {count - calls_.size(), CS_ERR_LIBRARY};
      // Each call gets the whole patience.
      if (began_at_ != watched_began_at) {
        looked_at = watched_began_at = began_at_;
        was_unread = false;
        continue;
      }
      const bool is_unread = HasUnreadRequest();
      if (is_unread && was_unread) {
        shutdown(Fd(), SHUT_RDWR);
        const std::size_t succeeded = count - calls_.size();
        // The thread is still in the first one.
        calls_.resize(1);
        return {succeeded, std::nullopt};
      }
      was_unread = is_unread;
      looked_at = Clock::now();
    }
    return {count - calls_.size(), code_};
  }

  bool IsIdle() {
    const std::lock_guard lock(mutex_);
    return !is_busy_;
  }

  // -1 until connected.
  int Fd() {
    int fd = -1;
    const bool has_fd = HasHandle() && library_.fd_get(handle(), &fd) == CS_OK;
    return has_fd ? fd : -1;
  }

 private:
  using Clock = std::chrono::steady_clock;

  Handle handle() { return std::atomic_ref(handle_).load(); }
  bool HasHandle() { return is_initialized_ || (library_.sets_handle_early && handle() != 0); }

  // libqb announces each request in shared memory with one byte on the socket.
  bool HasUnreadRequest() {
    int bytes = 0;
    return ioctl(Fd(), SIOCOUTQ, &bytes) == 0 && bytes > 0;
  }

  bool HasHungUp() {
    pollfd socket{Fd(), 0, 0};
    return poll(&socket, 1, 0) > 0 && (socket.revents & POLLHUP) != 0;
  }

  // Both threads notify without the mutex, for which the other one would have to wait after waking up.
  void Start(std::deque<Call> calls) {
    {
      const std::lock_guard lock(mutex_);
      calls_ = std::move(calls);
      code_ = CS_OK;
      began_at_ = Clock::now();
      is_busy_ = true;
    }
    changed_.notify_all();
  }

  void Serve() {
    while (RunCalls()) changed_.notify_all();
  }

  // Waits for calls first. Returns false if the channel closes instead.
  bool RunCalls() {
    std::unique_lock lock(mutex_);
    // Not wait(), which needs libstdc++ 12. RHEL 9 has 11.
    changed_.wait_until(lock, Clock::time_point::max(), [this] { return is_busy_ || is_closing_; });
    if (!is_busy_) return false;
    while (code_ == CS_OK && !calls_.empty()) {
      const Call call = std::move(calls_.front());
      lock.unlock();
      const cs_error_t code = call(handle_);
      lock.lock();
      code_ = code;
      if (code == CS_OK) calls_.pop_front();
      began_at_ = Clock::now();
    }
    is_busy_ = false;
    return true;
  }

  const Library library_;
  alignas(std::atomic_ref<Handle>::required_alignment) Handle handle_ = 0;
  std::atomic<bool> is_initialized_{false};

  std::mutex mutex_;  // guards all in this block
  std::condition_variable changed_;
  // Those that have not succeeded yet, and when the first of them began.
  std::deque<Call> calls_;
  Clock::time_point began_at_;
  cs_error_t code_ = CS_OK;
  bool is_busy_ = false;
  bool is_closing_ = false;

  std::thread thread_{[this] { Serve(); }};
};

// For one thread. A withdrawn request fails with CS_ERR_TRY_AGAIN. Connecting blocks while corosync is frozen.
class Client {
 public:
  explicit Client(const Library& library) : library_(library) {}

  int Fd() { return channel_ ? channel_->Fd() : -1; }

  std::optional<Failure> Connect() {
    if (channel_) return refusal_;
    channel_ = std::make_unique<Channel>(library_);
    const cs_error_t code = Run({channel_->Initialize()}).code;
    if (code == CS_OK) return std::nullopt;
    const Failure failure{library_.initialize_name, code};
    if (code == CS_ERR_TRY_AGAIN) {
      channel_.reset();
    } else {
      refusal_ = failure;
    }
    return failure;
  }

  // Appends the answer to each question, up to the first that fails. `call(handle, question, &answer)` runs on another
  // thread, and can outlive this function.
  template <typename Questions, typename Answer, typename Call>
  std::optional<Failure> Ask(const char* name, const Questions& questions, std::vector<Answer>& answers, Call call) {
    if (const auto failure = Connect()) return failure;
    const auto shared = std::make_shared<std::vector<Answer>>(questions.size());
    std::deque<Channel::Call> calls;
    for (const auto& question : questions) {
      calls.push_back([=, index = calls.size()](Handle handle) { return call(handle, question, &shared->at(index)); });
    }
    const auto [succeeded, code] = Run(std::move(calls));
    std::copy_n(shared->begin(), succeeded, std::back_inserter(answers));
    if (code != CS_OK) return Failure{name, code};
    return std::nullopt;
  }

 private:
  // An answer usually takes 0.1 ms.
  static constexpr std::chrono::milliseconds kPatience{50};
  // It doubles with each recent withdrawal, so that a corosync that is only slow is not flooded with connections.
  static constexpr double kRecentMs = 60'000;
  static constexpr std::size_t kMaxDoublings = 5;

  struct Result {
    std::size_t succeeded;
    cs_error_t code;
  };

  Result Run(std::deque<Channel::Call> calls) {
    const double now_ms = Now().monotonic_ms;
    std::erase_if(withdrawals_ms_, [now_ms](double ms) { return now_ms - ms > kRecentMs; });
    const auto patience = kPatience * (1 << std::min(withdrawals_ms_.size(), kMaxDoublings));
    const auto [succeeded, code] = channel_->Run(std::move(calls), patience);
    // Only after an answer, because then corosync is there to remove their shared memory.
    if (code == CS_OK) {
      std::erase_if(withdrawn_, [](const auto& each) { return each->IsIdle(); });
    }
    if (code) return {succeeded, *code};
    withdrawn_.push_back(std::move(channel_));
    withdrawals_ms_.push_back(now_ms);
    return {succeeded, CS_ERR_TRY_AGAIN};
  }

  const Library library_;
  std::vector<std::unique_ptr<Channel>> withdrawn_;
  std::vector<double> withdrawals_ms_;
  std::unique_ptr<Channel> channel_;
  // It is final, because corosync logs each refused connection.
  std::optional<Failure> refusal_;
};

#endif  // NATIVE_CLIENT_H_
