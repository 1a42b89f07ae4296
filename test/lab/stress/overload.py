"""overload.py PROCESSES MEGABYTES: keeps that many processes busy, holds that much memory, and writes to the disk without a pause."""
import os, sys

FILE_MB = 400

for _ in range(int(sys.argv[1])):
    if os.fork() == 0:
        # As with the processes of a database, each has a session, and with it a share of the processors, of its own.
        os.setsid()
        os.execlp("sh", "sh", "-c", "while :; do :; done")

held = b"x" * (int(sys.argv[2]) << 20)
block = os.urandom(8 << 20)
with open("/var/tmp/overload", "wb", buffering=0) as file:
    while True:
        file.seek(0)
        for _ in range(FILE_MB // 8):
            file.write(block)
        os.fsync(file.fileno())
