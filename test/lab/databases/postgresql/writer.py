#!/usr/bin/python3
"""Usage: writer.py FILE ADDRESS...

Inserts numbered rows at each address, twenty times a second, until its standard input ends. FILE gets a line for each
acknowledged row: its number, when it was sent and acknowledged, and the server's timeline.
"""
import itertools, os, socket, struct, sys, threading, time

notes, numbers = open(sys.argv[1], "w", buffering=1), itertools.count(1)
INSERT = b"insert into written values (%d) returning substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)\0"


def answer(stream):
    """The first field of the result. A commit with a warning has not reached a standby, and does not count."""
    field = None
    while True:
        kind, size = struct.unpack("!cI", stream.read(5))
        body = stream.read(size - 4)
        if kind in b"EN":
            raise OSError(body)
        if kind == b"D":
            field = body[6:].decode()
        if kind == b"Z":
            return field


def session(address):
    with socket.create_connection((address, 5432), 0.1) as link, link.makefile("rb") as stream:
        link.settimeout(2)
        hello = b"user\0app\0database\0postgres\0options\0-cclient_connection_check_interval=1s\0\0"
        link.sendall(struct.pack("!II", 8 + len(hello), 3 << 16) + hello)
        answer(stream)
        while True:
            number, sent = next(numbers), time.time()
            link.sendall(b"Q" + struct.pack("!I", 4 + len(INSERT % number)) + INSERT % number)
            timeline = int(answer(stream), 16)
            notes.write(f"{number} {sent:.3f} {time.time():.3f} {timeline}\n")
            time.sleep(0.05)


def write(address):
    while True:
        try:
            session(address)
        except (OSError, struct.error):
            time.sleep(0.1)


for each in sys.argv[2:]:
    threading.Thread(target=write, args=[each], daemon=True).start()
sys.stdin.read()
os._exit(0)
