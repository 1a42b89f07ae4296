"""Usage: client.py FILE PASSWORD ADDRESS...

Adds numbers to a set, 50 times a second, until its standard input ends. FILE gets each acknowledged number with its
time. Several addresses are those of Sentinels, which it asks for the primary whenever it connects.
"""
import itertools, os, socket, sys, threading, time

path, password, *addresses = sys.argv[1:]
notes, numbers, sentinels = open(path, "a", buffering=1), itertools.count(1), itertools.cycle(addresses)


def connect(address, port):
    with socket.create_connection((address, port), 0.5) as link:
        link.settimeout(2)
        return link.makefile("rw")


def ask(stream, command, lines=1):
    stream.write(command + "\r\n")
    stream.flush()
    for _ in range(lines):
        line = stream.readline().strip()
        if line[:1] in ("", "-"):
            raise OSError(line)
    return line


def primary():
    if len(addresses) == 1:
        return addresses[0]
    with connect(next(sentinels), 26379) as stream:
        return ask(stream, "SENTINEL get-master-addr-by-name main", 3)


def write():
    while True:
        try:
            with connect(primary(), 6379) as stream:
                ask(stream, f"AUTH {password}")
                for number in numbers:
                    ask(stream, f"SADD written {number}")
                    notes.write(f"{number} {time.time():.3f}\n")
                    time.sleep(0.02)
        except OSError:
            time.sleep(0.1)


threading.Thread(target=write, daemon=True).start()
sys.stdin.read()
os._exit(0)
