"""Writes numbered rows to each SERVICE=ADDRESS until its input ends, then reads them back.

Prints "ready" once all take rows, and at the end a JSON list of what each acknowledged and lost.
"""
import http.client, itertools, json, os, signal, sys, threading, time
from concurrent.futures import ThreadPoolExecutor
import pika, psycopg2, pymysql, redis

LONGEST_S = 1800
PATIENCE_S = 120


def table(cursor):
    cursor.execute("create table if not exists written (n bigint)")

    def rows():
        cursor.execute("select n from written")
        return [n for (n,) in cursor.fetchall()]

    return lambda n: cursor.execute("insert into written values (%s)", (n,)), rows


def open_postgres(host):
    link = psycopg2.connect(host=host, user="postgres", sslmode="disable", connect_timeout=2,
                            tcp_user_timeout=2000, keepalives_idle=1, keepalives_interval=1)
    link.autocommit = True
    return table(link.cursor())


def open_mariadb(host):
    return table(pymysql.connect(host=host, database="mysql", autocommit=True, connect_timeout=1,
                                 read_timeout=3).cursor())


def open_redis(host):
    link = redis.Redis.from_url(f"redis://{host}", socket_timeout=2)

    def write(n):
        # Redis promises nothing about a row that no replica has.
        if link.pipeline(False).sadd("written", n).wait(1, 1000).execute()[1] == 0:
            raise OSError("no replica")

    return write, lambda: link.smembers("written")


def open_rabbitmq(host):
    where = pika.ConnectionParameters(host, socket_timeout=1, heartbeat=5, tcp_options={"TCP_USER_TIMEOUT": 2000})
    channel = pika.BlockingConnection(where).channel()
    channel.queue_declare("written", durable=True)
    channel.confirm_delivery()
    lasting = pika.BasicProperties(delivery_mode=2)
    return (lambda n: channel.basic_publish("", "written", str(n), lasting),
            lambda: iter(lambda: channel.basic_get("written", auto_ack=True)[2], None))


def open_haproxy(host):
    link = http.client.HTTPConnection(host, timeout=1)

    def ask(_):
        link.request("GET", "/")
        link.getresponse().read()

    return ask, None


def use(name, host):
    acknowledged, write = {}, None
    for number in itertools.count(time.time_ns()):
        last = over.is_set()
        try:
            if write is None:
                write, rows = globals()["open_" + name](host)
            write(number)
            acknowledged[number] = time.monotonic()
            faults.pop(name, None)
            if last:
                break
        except Exception as fault:
            write, faults[name] = None, repr(fault)
        time.sleep(0.2)
    lost = set(acknowledged) - set(map(int, rows())) if rows else ()
    gaps = [b - a for a, b in itertools.pairwise(acknowledged.values())]
    return {"name": name, "rows": len(acknowledged), "lost": len(lost), "awayS": sum(g for g in gaps if g > 1)}


def give_up(*_):
    print("no answer:", faults, flush=True)
    os._exit(1)


targets = dict(word.split("=") for word in sys.argv[1:])
faults, over = dict.fromkeys(targets), threading.Event()
signal.signal(signal.SIGALRM, give_up)
signal.alarm(PATIENCE_S)
results = ThreadPoolExecutor(len(targets)).map(use, targets, targets.values())
while faults:
    time.sleep(0.2)
print("ready", flush=True)
signal.alarm(LONGEST_S)
sys.stdin.read()
signal.alarm(PATIENCE_S)
over.set()
print(json.dumps(list(results)))
