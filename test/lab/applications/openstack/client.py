"""Users of the cloud or of its database: client.py LOG KIND=ADDRESS... It ends when the log is gone.

Each kind makes numbered writes, one after the other, and logs each as: BEGAN ENDED KIND ok|failed NAME [REASON].
"""
import itertools, json, os, socket, sys, threading, time, urllib.request

path = sys.argv[1]
log = open(path, "a", buffering=1)
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
admin = {"name": "admin", "domain": {"id": "default"}}
LOGIN = {"auth": {"identity": {"methods": ["password"], "password": {"user": {**admin, "password": "lab"}}}, "scope": {"project": admin}}}
token = {"text": "", "made": 0}

def call(url, body=None):
    headers = {"Content-Type": "application/json", "X-Auth-Token": token["text"]}
    with opener.open(urllib.request.Request(url, body and json.dumps(body).encode(), headers), timeout=5) as answer:
        return answer.headers, json.load(answer)

def project(address, name):
    if time.time() > token["made"] + 600:
        token.update(text=call(f"http://{address}:5000/v3/auth/tokens?nocatalog", LOGIN)[0]["X-Subject-Token"], made=time.time())
    call(f"http://{address}:5000/v3/projects", {"project": {"name": name}})

def volume(address, name):
    """It passes through the API, the database, the broker, the scheduler and cinder-volume."""
    made = call(f"http://{address}:8776/v3/volumes", {"volume": {"name": name, "size": 1}})[1]["volume"]
    for _ in range(5):
        time.sleep(1)
        status = call(f"http://{address}:8776/v3/volumes/{made['id']}")[1]["volume"]["status"]
        if status != "creating": break
    if status != "available": raise RuntimeError(status)

def redis(address, name):
    with socket.create_connection((address, 6379), 2) as server:
        server.sendall(f"auth REDIS_PASS\r\nsadd written {name}\r\nquit\r\n".encode())
        answer = server.makefile().read().split()
    if answer[:2] != ["+OK", ":1"]: raise RuntimeError(" ".join(answer))

def row(address, name):
    import pymysql
    with pymysql.connect(host=address, user="shop", password="lab", database="shop", autocommit=True, connect_timeout=2, read_timeout=3) as server:
        server.cursor().execute("insert into orders values (%s, repeat('x', 2000))", name)

PERIODS = {project: 2, volume: 6, redis: 0.5, row: 0.05}

def repeat(write, address):
    for number in itertools.count(1):
        if not os.path.exists(path): return
        name, began = f"n{os.getpid()}-{number}", time.time()
        try:
            write(address, name)
            result = f"ok {name}"
        except Exception as error:
            result = f"failed {name} {error!r:.100}"
        log.write(f"{began:.2f} {time.time():.2f} {write.__name__} {result}\n")
        time.sleep(max(0, began + PERIODS[write] - time.time()))

for word in sys.argv[2:]:
    kind, address = word.split("=")
    threading.Thread(target=repeat, args=(globals()[kind], address)).start()
