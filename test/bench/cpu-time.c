// cpu-time PID: prints the CPU time of a process in milliseconds. /proc has it only for the threads that still exist,
// or in clock ticks, which are too coarse.
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

int main(int argc, char** argv) {
  clockid_t clock;
  struct timespec time;
  if (argc != 2 || clock_getcpuclockid(atoi(argv[1]), &clock) != 0 || clock_gettime(clock, &time) != 0) {
    fputs("cpu-time: expected the ID of a running process\n", stderr);
    return 1;
  }
  printf("%.3f\n", time.tv_sec * 1e3 + time.tv_nsec / 1e6);
  return 0;
}
