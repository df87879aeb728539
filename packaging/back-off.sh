#!/bin/sh
# Delays the start of a service that keeps failing, so that it leaves the processor to the cluster. RestartSteps= needs
# systemd 254, and does not forget old failures.
set -eu
failures=$RUNTIME_DIRECTORY/failures
mkdir -p "$failures"

case $1 in
  stopped)
    # Without EXIT_CODE, somebody has stopped or restarted it during the delay.
    if [ "$SERVICE_RESULT" = success ] || [ -z "${EXIT_CODE-}" ]; then
      rm -r "$failures"
    else
      touch "$failures/$INVOCATION_ID"
    fi
    ;;
  starting)
    find "$failures" -type f -mmin +10 -delete
    count=$(find "$failures" -type f | wc -l)
    [ "$count" -ge 3 ] || exit 0
    seconds=$((count < 7 ? 1 << (count - 2) : 30))
    echo "Failed $count times in 10 minutes, starting again in $seconds s"
    exec sleep $seconds
    ;;
esac
