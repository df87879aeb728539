// Preloaded into every program of a machine, to shift its clocks by the offsets
// in a file that clock.ts writes. A time namespace cannot shift CLOCK_REALTIME,
// nor change an offset while programs run.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define SECOND_NS 1000000000LL
#define FIND_ORIGINAL(name)      \
  static typeof(&name) original; \
  if (!original) original = dlsym(RTLD_NEXT, #name)

static const volatile struct {
  int64_t realtime_ns;
  int64_t monotonic_ns;
} * offsets;

__attribute__((constructor)) static void map_offsets(void) {
  int fd = open("/etc/clock-offsets", O_RDONLY);
  void* mapped = mmap(NULL, sizeof *offsets, PROT_READ, MAP_SHARED, fd, 0);
  if (mapped != MAP_FAILED) offsets = mapped;
  close(fd);
}

static int64_t offset_ns(clockid_t clock) {
  if (!offsets) return 0;
  switch (clock) {
    case CLOCK_REALTIME:
    case CLOCK_REALTIME_COARSE:
      return offsets->realtime_ns;
    case CLOCK_MONOTONIC:
    case CLOCK_MONOTONIC_COARSE:
    case CLOCK_MONOTONIC_RAW:
    case CLOCK_BOOTTIME:
      return offsets->monotonic_ns;
    default:
      return 0;
  }
}

// Seconds are added on their own, because a deadline that stands for "never"
// is the largest number of nanoseconds that 64 bits hold.
static struct timespec shifted(const struct timespec* time, int64_t by_ns) {
  int64_t ns = time->tv_nsec + by_ns % SECOND_NS + SECOND_NS;
  return (struct timespec){time->tv_sec + by_ns / SECOND_NS + ns / SECOND_NS - 1, ns % SECOND_NS};
}

int clock_gettime(clockid_t clock, struct timespec* now) {
  FIND_ORIGINAL(clock_gettime);
  int64_t by_ns;
  // The machine can be paused between the two reads.
  do {
    by_ns = offset_ns(clock);
    if (original(clock, now) != 0) return -1;
  } while (by_ns != offset_ns(clock));
  *now = shifted(now, by_ns);
  return 0;
}

int gettimeofday(struct timeval* result, void* zone) {
  (void)zone;
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  TIMESPEC_TO_TIMEVAL(result, &now);
  return 0;
}

time_t time(time_t* result) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (result) *result = now.tv_sec;
  return now.tv_sec;
}

// A condition does not reveal its clock, but no host is up for 30 years.
static struct timespec for_kernel(const struct timespec* deadline) {
  int is_date = deadline->tv_sec > 30LL * 365 * 86400;
  return shifted(deadline, -offset_ns(is_date ? CLOCK_REALTIME : CLOCK_MONOTONIC));
}

int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex, const struct timespec* deadline) {
  FIND_ORIGINAL(pthread_cond_timedwait);
  struct timespec until = for_kernel(deadline);
  return original(condition, mutex, &until);
}

int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const struct timespec* deadline) {
  FIND_ORIGINAL(pthread_cond_clockwait);
  struct timespec until = for_kernel(deadline);
  return original(condition, mutex, clock, &until);
}

int sem_timedwait(sem_t* semaphore, const struct timespec* deadline) {
  FIND_ORIGINAL(sem_timedwait);
  struct timespec until = for_kernel(deadline);
  return original(semaphore, &until);
}
