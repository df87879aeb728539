"""Passes frames between two new TAP devices, with a delay: delay.py NAME NAME MILLISECONDS

Not every kernel has netem, and Node.js cannot open a TAP device.
"""
import collections
import contextlib
import fcntl
import os
import select
import struct
import sys
import time

TUNSETIFF, IFF_TAP, IFF_NO_PI = 0x400454CA, 0x0002, 0x1000
MAX_QUEUED_FRAMES = 10_000


def open_tap(name):
    tap = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(tap, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TAP | IFF_NO_PI))
    return tap


near, far = open_tap(sys.argv[1]), open_tap(sys.argv[2])
delay_seconds = float(sys.argv[3]) / 1000
Frame = collections.namedtuple("Frame", ["due", "target", "data"])
queue = collections.deque(maxlen=MAX_QUEUED_FRAMES)

while True:
    timeout = max(0, queue[0].due - time.monotonic()) if queue else None
    readable, _, _ = select.select([near, far], [], [], timeout)
    for source in readable:
        target = far if source == near else near
        queue.append(Frame(time.monotonic() + delay_seconds, target, os.read(source, 65536)))
    while queue and queue[0].due <= time.monotonic():
        frame = queue.popleft()
        # A device that is down loses the frame, as a cable would.
        with contextlib.suppress(OSError):
            os.write(frame.target, frame.data)
