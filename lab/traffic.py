"""Sends messages through corosync, as Pacemaker or Proxmox VE's file system would."""
import ctypes
import struct
import sys
import time

MESSAGE_BYTES = int(sys.argv[1]) if len(sys.argv) > 1 else 1000
MESSAGES_PER_SECOND = 20
CS_OK, CS_ERR_TRY_AGAIN, CS_DISPATCH_ALL, CPG_TYPE_AGREED = 1, 6, 2, 2


def call(function, *arguments):
    while (result := function(*arguments)) == CS_ERR_TRY_AGAIN:
        time.sleep(0.1)
    if result != CS_OK:
        sys.exit(f"{function.__name__} failed with error {result}")


cpg = ctypes.CDLL("libcpg.so.4")
handle = ctypes.c_uint64()
message = ctypes.create_string_buffer(MESSAGE_BYTES)
iovec = struct.pack("PN", ctypes.addressof(message), MESSAGE_BYTES)
group = b"traffic"

call(cpg.cpg_initialize, ctypes.byref(handle), None)
call(cpg.cpg_join, handle, struct.pack("I128s", len(group), group))
while True:
    call(cpg.cpg_mcast_joined, handle, CPG_TYPE_AGREED, iovec, 1)
    call(cpg.cpg_dispatch, handle, CS_DISPATCH_ALL)
    time.sleep(1 / MESSAGES_PER_SECOND)
