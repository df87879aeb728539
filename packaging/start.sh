#!/bin/sh
file=$(readlink -f "$0")
folder=${file%/packaging/*}
[ -e "$folder/native/build/Release/process.node" ] || {
  echo "votequorum-exporter is not compiled yet, because npm skipped it. Run: npm run -C '$folder' compile" >&2
  exit 1
}
case ${1-} in
  '' | -* | qnetd)
    # The services. Without these limits, Node.js uses three times the memory before it collects garbage, and keeps what
    # it has freed. The heap has room for the largest journal that src/journal/size.ts accepts.
    export MALLOC_ARENA_MAX=1 MALLOC_MMAP_THRESHOLD_=16384
    # Half of these threads may resolve names. With the default of 4, two names that hang would delay all others.
    export UV_THREADPOOL_SIZE=16
    set -- --optimize-for-size --max-semi-space-size=2 --max-old-space-size=80 --single-threaded-gc \
      "$folder/dist/main.js" "$@"
    ;;
  *)
    # Commands run for seconds, and may have to hold the journals of all nodes.
    set -- "$folder/dist/main.js" "$@"
    ;;
esac
# Until src/main.ts has loaded, SIGUSR1 starts the debugger of Node.js. That fails with a multicast address, on which TCP
# cannot listen. Node.js 18 and 20 lack --disable-sigusr1.
exec node '--inspect-port=[ff00::]:0' "$@"
