// The addon cmap.node. One thread reads corosync's configuration and statistics on request, and samples a few keys
// in between. Keys are only read by name: corosync crashes if reloads remove the key on which an iterator rests.
#include <corosync/cmap.h>
#include <dlfcn.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <optional>
#include <span>
#include <variant>
#include <vector>

#include "client.h"
#include "thread.h"

namespace {

// cmap_map_t, which the headers of corosync 2 lack.
enum MapId { kIcmap = 0, kStats = 1 };

struct Request {
  MapId map;
  std::vector<std::string> names;
};

// See Sampling in src/state/cmap/token-sample.ts.
struct Sampling {
  Request request;
  std::string signal;
  double interval_ms;
  double rest_ms;
  // Whether the next sample is reported even if it shows nothing new.
  bool must_report;
};

using Value = std::variant<double, std::string>;
using Values = std::vector<std::pair<std::string, Value>>;

constexpr std::size_t kMaxValueBytes = 4096;
constexpr int kAttempts = 10;
constexpr std::chrono::milliseconds kTryAgainAfter{50};

// corosync 2 has only one map. Its library lacks cmap_initialize_map, and its daemon does not know that request.
cs_error_t InitializeStats(Handle* handle) {
  const auto initialize_map =
      reinterpret_cast<cs_error_t (*)(cmap_handle_t*, MapId)>(dlsym(RTLD_DEFAULT, "cmap_initialize_map"));
  return initialize_map == nullptr ? CS_ERR_NOT_SUPPORTED : initialize_map(handle, kStats);
}

// By MapId.
constexpr std::array kLibraries{Library{"cmap_initialize", cmap_initialize, cmap_fd_get, cmap_finalize},
                                Library{"cmap_initialize_map", InitializeStats, cmap_fd_get, cmap_finalize,
                                        /*sets_handle_early=*/true}};

// One of corosync's maps. Reads block while corosync is frozen, and while `is_paused`.
class Map {
 public:
  Map(MapId map, Thread& thread, const std::atomic<bool>& is_paused)
      : client_(kLibraries.at(map)), thread_(thread), is_paused_(is_paused) {}

  int Fd() { return client_.Fd(); }

  // Appends to `values`. Skips keys that do not exist.
  std::optional<Failure> Read(std::span<const std::string> names, Values& values) {
    // In a row without an answer.
    int attempts = 0;
    while (!names.empty()) {
      WaitWhilePaused();
      if (thread_.IsStopping()) return Failure{"cmap_get", CS_ERR_LIBRARY};
      Answers answers;
      const auto failure = Ask(names, answers);
      for (std::size_t i = 0; i < answers.size(); i++) {
        if (answers[i]) values.emplace_back(names[i], *std::move(answers[i]));
      }
      names = names.subspan(answers.size());
      if (!failure) break;
      attempts = answers.empty() ? attempts + 1 : 1;
      if (failure->code != CS_ERR_TRY_AGAIN || attempts == kAttempts) return failure;
      if (!is_paused_) std::this_thread::sleep_for(kTryAgainAfter);
    }
    return std::nullopt;
  }

 private:
  using Answers = std::vector<std::optional<Value>>;

  // A pause takes effect before the next key.
  std::optional<Failure> Ask(std::span<const std::string> names, Answers& answers) {
    const auto get = [&is_paused = is_paused_](Handle handle, const std::string& key, std::optional<Value>* answer) {
      return is_paused ? CS_ERR_TRY_AGAIN : GetValue(handle, key, *answer);
    };
    return client_.Ask("cmap_get", names, answers, get);
  }

  void WaitWhilePaused() {
    if (!is_paused_) return;
    while (is_paused_ && !thread_.IsStopping()) thread_.Wait(-1, 0, -1);
    // For orders that came in the meantime.
    thread_.Wake();
  }

  static cs_error_t GetValue(Handle handle, const std::string& key, std::optional<Value>& value) {
    std::array<char, kMaxValueBytes + 1> bytes{};
    std::size_t size = kMaxValueBytes;
    cmap_value_types_t type{};
    const cs_error_t code = cmap_get(handle, key.c_str(), bytes.data(), &size, &type);
    if (code == CS_OK) value = ToValue(type, bytes.data());
    // CS_ERR_INVALID_PARAM means that the value is too long.
    const bool is_absent = code == CS_ERR_NOT_EXIST || code == CS_ERR_INVALID_PARAM;
    return is_absent ? CS_OK : code;
  }

  // Returns nothing for types other than numbers and text.
  static std::optional<Value> ToValue(cmap_value_types_t type, const char* bytes) {
    const auto number = [bytes](auto value) {
      std::memcpy(&value, bytes, sizeof value);
      return static_cast<double>(value);
    };
    switch (type) {
      case CMAP_VALUETYPE_INT8:
        return number(std::int8_t{});
      case CMAP_VALUETYPE_UINT8:
        return number(std::uint8_t{});
      case CMAP_VALUETYPE_INT16:
        return number(std::int16_t{});
      case CMAP_VALUETYPE_UINT16:
        return number(std::uint16_t{});
      case CMAP_VALUETYPE_INT32:
        return number(std::int32_t{});
      case CMAP_VALUETYPE_UINT32:
        return number(std::uint32_t{});
      case CMAP_VALUETYPE_INT64:
        return number(std::int64_t{});
      case CMAP_VALUETYPE_UINT64:
        return number(std::uint64_t{});
      case CMAP_VALUETYPE_FLOAT:
        return number(float{});
      case CMAP_VALUETYPE_DOUBLE:
        return number(double{});
      case CMAP_VALUETYPE_STRING:
        return std::string(bytes);
      default:
        return std::nullopt;
    }
  }

  Client client_;
  Thread& thread_;
  const std::atomic<bool>& is_paused_;
};

Napi::Object ToObject(Napi::Env env, const Values& values) {
  auto object = Napi::Object::New(env);
  for (const auto& entry : values) {
    std::visit([&](const auto& value) { object[entry.first] = value; }, entry.second);
  }
  return object;
}

// Reads a few keys at short intervals. Wakes JavaScript only while the first one stalls, when it moves again, and when
// one of the others changes.
class Sampler {
 public:
  void Configure(Sampling sampling) {
    sampling_ = std::move(sampling);
    if (sampling_.must_report) must_report_ = true;
  }

  MapId map() const { return sampling_.request.map; }
  double WaitMs() const { return std::max(0.0, due_ms_ - Now().monotonic_ms); }

  std::optional<Event> Sample(Map& map) {
    const auto& names = sampling_.request.names;
    // A stall counts from after one read until before another, so that a slow read cannot lengthen it.
    const double asked_ms = Now().monotonic_ms;
    Values values;
    const auto failure = Read(map, values);
    const Instant at = Now();
    due_ms_ = at.monotonic_ms + sampling_.interval_ms;
    // The next regular read reports a failure.
    if (failure || values.empty() || values.size() != names.size()) return std::nullopt;

    const bool is_first = last_.size() != values.size();
    const bool has_moved = is_first || values[0] != last_[0];
    const bool have_others_changed = is_first || !std::equal(values.begin() + 1, values.end(), last_.begin() + 1);
    const Instant moved_at = is_first ? at : moved_at_;
    const double still_ms = has_moved ? 0 : asked_ms - moved_at.monotonic_ms;
    const bool is_stalled = still_ms > sampling_.rest_ms;
    const bool is_reported = must_report_ || is_stalled || have_others_changed;
    last_ = values;
    if (has_moved) moved_at_ = at;
    must_report_ = is_stalled || have_others_changed;
    // To find the end of a stall more exactly.
    if (is_stalled) due_ms_ = at.monotonic_ms + sampling_.interval_ms / 3;
    if (!is_reported) return std::nullopt;
    return Event{"sample", at, [=](Napi::Object& event) {
                   event["values"] = ToObject(event.Env(), values);
                   event["movedAt"] = InstantToObject(event.Env(), moved_at);
                   event["stillMs"] = still_ms;
                   event["isStalled"] = is_stalled;
                 }};
  }

 private:
  // While nothing happens, the first key and the signal are enough.
  std::optional<Failure> Read(Map& map, Values& values) const {
    const std::span names(sampling_.request.names);
    if (must_report_) return map.Read(names, values);
    const std::array quick{names[0], sampling_.signal};
    if (const auto failure = map.Read(quick, values)) return failure;
    // Without one of them there is no sample.
    if (values.size() != quick.size()) return std::nullopt;
    const bool is_unchanged = std::ranges::count(last_, values.back()) > 0;
    values.pop_back();
    if (is_unchanged) {
      values.insert(values.end(), last_.begin() + 1, last_.end());
      return std::nullopt;
    }
    return map.Read(names.subspan(1), values);
  }

  Sampling sampling_{};
  double due_ms_ = 0;
  Values last_;
  Instant moved_at_{};
  bool must_report_ = false;
};

// Passes the latest value from JavaScript to the thread.
template <typename Item>
class Mailbox {
 public:
  void Put(Item item) {
    const std::lock_guard lock(mutex_);
    item_ = std::move(item);
  }
  std::optional<Item> Take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(item_, std::nullopt);
  }

 private:
  std::mutex mutex_;
  std::optional<Item> item_;
};

struct Orders {
  Mailbox<Request> read;
  Mailbox<Sampling> sampling;
  std::atomic<bool> is_paused{false};
};

void Run(Thread& thread, Orders& orders) {
  std::array<std::optional<Map>, 2> maps;
  // Only while its map is connected.
  std::optional<Sampler> sampler;
  const auto close = [&maps, &sampler] {
    sampler.reset();
    const auto files = ShmFiles("cmap");
    for (auto& map : maps) map.reset();
    RemoveShmFiles(files);
  };
  while (!thread.IsStopping()) {
    // corosync sends nothing here, so any event means that it has ended.
    const int fd = maps[kIcmap] ? maps[kIcmap]->Fd() : -1;
    if (thread.Wait(fd, 0, sampler ? sampler->WaitMs() : -1) != 0) close();

    const auto sampling = orders.sampling.Take();
    if (sampling && maps.at(sampling->request.map)) {
      if (!sampler) sampler.emplace();
      sampler->Configure(*sampling);
    }
    if (sampler && sampler->WaitMs() == 0) {
      if (auto event = sampler->Sample(*maps.at(sampler->map()))) thread.Push(*std::move(event));
    }

    const auto request = orders.read.Take();
    if (!request) continue;
    auto& map = maps.at(request->map);
    if (!map) map.emplace(request->map, thread, orders.is_paused);
    Values values;
    if (const auto failure = map->Read(request->names, values)) {
      thread.Push(ToEvent("failed", *failure));
      close();
    } else {
      thread.Push({"read", Now(), [values = std::move(values)](Napi::Object& event) {
                     event["values"] = ToObject(event.Env(), values);
                   }});
    }
  }
}

Request ToRequest(const Napi::Value& map, const Napi::Value& names) {
  const bool is_stats = map.As<Napi::String>().Utf8Value() == "stats";
  Request request{is_stats ? kStats : kIcmap, {}};
  const auto array = names.As<Napi::Array>();
  for (std::uint32_t i = 0; i < array.Length(); i++) {
    request.names.push_back(array.Get(i).As<Napi::String>());
  }
  return request;
}

// open(notify) returns a CmapThread, see src/corosync/addon.ts.
Napi::Value Open(const Napi::CallbackInfo& info) {
  const Napi::Env env = info.Env();
  const auto orders = std::make_shared<Orders>();
  const auto thread = Thread::Start(env, info[0].As<Napi::Function>(), [orders](Thread& self) { Run(self, *orders); });
  auto object = Thread::ToObject(env, thread);
  object["read"] = Napi::Function::New(env, [thread, orders](const Napi::CallbackInfo& call) {
    orders->read.Put(ToRequest(call[0], call[1]));
    thread->Wake();
  });
  object["sample"] = Napi::Function::New(env, [thread, orders](const Napi::CallbackInfo& call) {
    const auto given = call[0].As<Napi::Object>();
    orders->sampling.Put({ToRequest(given.Get("map"), given.Get("names")), given.Get("signal").As<Napi::String>(),
                          given.Get("intervalMs").As<Napi::Number>(), given.Get("restMs").As<Napi::Number>(),
                          call[1].As<Napi::Boolean>()});
    thread->Wake();
  });
  object["setPaused"] = Napi::Function::New(env, [thread, orders](const Napi::CallbackInfo& call) {
    orders->is_paused = call[0].As<Napi::Boolean>().Value();
    thread->Wake();
  });
  return object;
}

Napi::Object Init(Napi::Env env, Napi::Object exports) {
  exports["open"] = Napi::Function::New(env, Open);
  return exports;
}

}  // namespace

NODE_API_MODULE(cmap, Init)
