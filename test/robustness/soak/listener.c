// Prints what corosync declares, as one line of JSON per callback. It shares no code with the exporter.
#include <corosync/votequorum.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

static void begin_line(const char* kind) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  printf("{\"kind\":\"%s\",\"ms\":%.3f", kind,
         now.tv_sec * 1e3 + now.tv_nsec / 1e6);
}

static void on_quorum(votequorum_handle_t handle, uint64_t context,
                      uint32_t quorate, uint32_t count,
                      votequorum_node_t nodes[]) {
  (void)handle, (void)context, (void)count, (void)nodes;
  begin_line("quorum");
  printf(",\"quorate\":%s}\n", quorate ? "true" : "false");
}

static void on_nodelist(votequorum_handle_t handle, uint64_t context,
                        votequorum_ring_id_t ring, uint32_t count,
                        uint32_t nodes[]) {
  (void)handle, (void)context, (void)ring;
  begin_line("nodelist");
  printf(",\"members\":[");
  for (uint32_t i = 0; i < count; i++) printf(i ? ",%u" : "%u", nodes[i]);
  puts("]}");
}

int main(void) {
  setlinebuf(stdout);
  votequorum_callbacks_t callbacks = {
      .votequorum_quorum_notify_fn = on_quorum,
      .votequorum_nodelist_notify_fn = on_nodelist};
  for (;; usleep(10000)) {
    votequorum_handle_t handle;
    if (votequorum_initialize(&handle, &callbacks) != CS_OK) continue;
    if (votequorum_trackstart(handle, 0, CS_TRACK_CURRENT | CS_TRACK_CHANGES) ==
        CS_OK) {
      votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
    }
    begin_line("disconnected");
    puts("}");
    votequorum_finalize(handle);
  }
}
