#!/bin/sh
# The tests of the native addons under AddressSanitizer, LeakSanitizer and UndefinedBehaviorSanitizer.
set -eu
cd "$(dirname "$0")/.."
sh scripts/build-native.sh --debug

# The test preloads them into the processes that load an addon.
preload="$(gcc -print-file-name=libasan.so) $(gcc -print-file-name=libubsan.so)"
suppressions=build/leaks.supp
# What Node.js itself keeps until its end. Of a leak in the addon the nearest three frames are elsewhere.
echo "leak:/bin/node" >$suppressions

# LeakSanitizer crashes on thread-local variables of addons unless intercept_tls_get_addr is off.
TEST_PRELOAD=$preload ADDON_DIRECTORY=native/build/Debug TEST_ROUNDS=2 \
  ASAN_OPTIONS=malloc_context_size=3:exitcode=99:intercept_tls_get_addr=0 \
  UBSAN_OPTIONS=print_stacktrace=1:halt_on_error=1:exitcode=98 \
  LSAN_OPTIONS=suppressions=$suppressions:print_suppressions=0 \
  node --import tsx --test test/native/*.test.ts test/corosync/watch.test.ts test/corosync/versions.test.ts
