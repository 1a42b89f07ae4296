"""Usage: clients.py SERVICE FILE ADDRESS NODE...

Uses a service five times a second, until its standard input ends. FILE gets a line for each answer: when it was asked
for and given, the number of the write or "-", the writer or "-", and "direct" if it did not come from ADDRESS.
"""
import itertools, os, socket, struct, sys, threading, time

service, path, floating, *nodes = sys.argv[1:]
notes, numbers = open(path, "a", buffering=1), itertools.count(1)
CONNECT_S, ANSWER_S = 0.5, 2


def connect(address, port):
    link = socket.create_connection((address, port), CONNECT_S)
    link.settimeout(ANSWER_S)
    return link


def get(address, port, page, expected):
    with connect(address, port) as link, link.makefile("rb") as stream:
        link.sendall(f"GET {page} HTTP/1.0\r\n\r\n".encode())
        if not stream.read().endswith(expected):
            raise OSError("a wrong answer")


# A client is a generator. Each step makes one request, and yields the number of its write and the writer.
def web(address):
    while True:
        get(address, 80, "/", b"ok\n")
        yield "-", "-"


def site(address):
    for number in numbers:
        get(address, 8080, f"/add.php?n={number}", b"stored")
        yield number, "-"


def database(address):
    def answer():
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

    with connect(address, 5432) as link, link.makefile("rb") as stream:
        hello = b"user\0app\0database\0postgres\0options\0-cclient_connection_check_interval=1s\0\0"
        link.sendall(struct.pack("!II", 8 + len(hello), 3 << 16) + hello)
        answer()
        for number in numbers:
            insert = b"insert into written values (%d) returning substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)\0" % number
            link.sendall(b"Q" + struct.pack("!I", 4 + len(insert)) + insert)
            yield number, int(answer(), 16)


def cache(address):
    """Replication is asynchronous. So a write has to last only once all replicas that the primary knows of have it."""

    def ask(command):
        link.sendall(command.encode() + b"\r\n")
        line = stream.readline()
        if line[:1] in b"-":
            raise OSError(line)
        return stream.read(int(line[1:]) + 2) if line[:1] == b"$" else line[1:]

    with connect(address, 6379) as link, link.makefile("rb") as stream:
        ask("AUTH lab")
        for number in numbers:
            replicas = ask("INFO replication").count(b",state=")
            ask(f"SADD written {number}")
            yield number if int(ask(f"WAIT {replicas} 100")) >= replicas else "-", "-"


def use(address, pause, route):
    while True:
        try:
            sent = time.time()
            for number, writer in globals()[service](address):
                notes.write(f"{sent:.3f} {time.time():.3f} {number} {writer} {route}\n")
                time.sleep(pause)
                sent = time.time()
        except (OSError, struct.error):
            time.sleep(pause)


threading.Thread(target=use, args=[floating, 0.2, "floating"], daemon=True).start()
# A second primary has no floating address, but clients that list all nodes would find it.
for node in nodes if service == "database" else []:
    threading.Thread(target=use, args=[node, 2, "direct"], daemon=True).start()
sys.stdin.read()
os._exit(0)
