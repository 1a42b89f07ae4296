"""The clients of hammer.ts; runs on a lab node and talks only to that node. Usage: ROLE SECONDS TOKEN"""
import collections, json, random, socket, ssl, struct, subprocess, sys, threading, time

if socket.gethostname() != "node1":
    sys.exit("This belongs on the lab's node1: run hammer.ts")
role, token = sys.argv[1], sys.argv[3]
end = time.monotonic() + float(sys.argv[2])
tls = ssl._create_unverified_context()
held = collections.deque(maxlen=600)
times, failures = collections.defaultdict(list), collections.Counter()


def tcp():
    source = "127.0.0.1" if role == "others" else "127.0.0.2"
    return socket.create_connection(("127.0.0.1", 2224), 20, (source, 0))


def local(name):
    link = socket.socket(socket.AF_UNIX)
    link.settimeout(20)
    link.connect(f"/run/muster/{name}.sock")
    return link


def post(link, path, body, promised=0):
    head = f"POST {path} HTTP/1.1\r\nHost: node1\r\nCookie: token={token}\r\n"
    link.sendall(f"{head}Content-Length: {promised or len(body)}\r\n\r\n{body}".encode())
    return link


def pcsd(path, body="", promised=0):
    return post(tls.wrap_socket(tcp()), path, body, promised)


def engine(call, body):
    return post(local("engine"), f"/v1/{call}", json.dumps(body))


def ring_request():
    body = random.choice([b'{"op":"cmap"}', b'{"op":"kill","nodeId":{}}', b"null", b"{"])
    link = local("ring")
    link.sendall((struct.pack("<IB", len(body) + 1, 4) + body) * 20)
    link.recv(4096)


def ring_packets():
    link = socket.socket(type=socket.SOCK_DGRAM)
    for _ in range(50):
        link.sendto(random.randbytes(random.randrange(1400)), ("10.77.0.11", 5405))


def served(link):
    head = link.recv(4096).lower()
    # A log-in that fails is answered with 200, too, but without a token.
    assert b" 200 " in head and b"content-length: 0\r" not in head


def tool(*words):
    subprocess.run(words, capture_output=True, check=True, timeout=20)


MALFORMED = [("attributeClearFailures", {"resource": {}}), ("fence", {"action": None}), ("shutdown", {})]
COSTLY = {"operation": "query", "xpath": "//*[../..//*[../..//*[../..//*[../..//*]]]]"}

# Name: clients at once, seconds between the requests of each, one request.
CLIENTS = {
    "hammer": {
        "silent connections": (1, 0.01, lambda: held.append(tcp())),
        "unfinished log-ins": (1, 0.1, lambda: held.append(pcsd("/remote/auth", "user", 9000))),
        "large log-ins": (1, 0.5, lambda: pcsd("/remote/auth", "x" * 1_000_000).recv(99)),
        "wrong log-ins": (20, 0.5, lambda: pcsd("/remote/auth", "username=x&password=x").recv(99)),
        "status by pcsd": (8, 0.1, lambda: pcsd("/remote/cluster_status_plaintext").recv(99)),
        "malformed requests": (2, 0.01, lambda: engine(*random.choice(MALFORMED)).recv(99)),
        "costly searches": (2, 0.05, lambda: engine("cib", COSTLY).recv(99)),
        "unread watches": (1, 0.1, lambda: held.append(engine("watch", {"cib": True}))),
        "ring requests": (1, 0.02, ring_request),
        "bursts of packets": (1, 0.05, ring_packets),
    },
    "others": {
        "crm_mon": (1, 0.5, lambda: tool("crm_mon", "-1")),
        "a change": (1, 1, lambda: tool("crm_attribute", "-N", "node1", "-n", "n", "-v", str(time.time()))),
        "quorum": (1, 0.5, lambda: tool("corosync-quorumtool", "-s")),
        "pcsd": (1, 0.5, lambda: served(pcsd("/remote/get_corosync_conf"))),
        "log-in": (1, 2, lambda: served(pcsd("/remote/auth", "username=hacluster&password=lab"))),
    },
}


def repeat(name, pause, request):
    while (begun := time.monotonic()) < end:
        try:
            request()
        except (OSError, AssertionError, subprocess.SubprocessError):
            failures[name] += 1
        times[name].append(time.monotonic() - begun)
        time.sleep(pause)


threads = [
    threading.Thread(target=repeat, args=(name, pause, request))
    for name, (count, pause, request) in CLIENTS[role].items()
    for _ in range(count)
]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
print(json.dumps([
    {"name": name, "sent": len(each), "failed": failures[name], "slowestMs": round(1000 * max(each))}
    for name, each in times.items()
]))
