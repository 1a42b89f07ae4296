# Run once in the root of all nodes: the services are the cluster's to start, and open to the lab.
systemctl -q disable postgresql redis-server mariadb rabbitmq-server
cat >/etc/postgresql/17/main/conf.d/lab.conf <<END
listen_addresses = '*'
wal_keep_size = 128MB
shared_buffers = 16MB
wal_receiver_timeout = 5s
END
printf '%s trust\n' 'local all all' 'host all,replication all samenet' >/etc/postgresql/17/main/pg_hba.conf
printf '%s\n' '[mysqld]' bind-address=0.0.0.0 skip-grant-tables skip-name-resolve innodb-log-file-size=8M \
    innodb-use-native-aio=0 >/etc/mysql/mariadb.conf.d/99-lab.cnf
echo 'appendonly yes' >>/etc/redis/redis.conf
printf '%s\n' NODENAME=rabbit@localhost MNESIA_BASE=/srv/rabbitmq/data \
    'SERVER_ADDITIONAL_ERL_ARGS="+S 1 +sbwt none"' >/etc/rabbitmq/rabbitmq-env.conf
echo 'loopback_users = none' >/etc/rabbitmq/rabbitmq.conf
mkdir -p /srv/mariadb /srv/rabbitmq

# Notes what only one node may have at a time, in the form that seenTwice reads.
cat >/usr/local/sbin/witness <<'END'
import glob, os, re, time
SOLE = re.compile(r"10\.77\.0\.10\d$|(?<= )/srv/\w+(?= ext4)|walwriter|^/usr/sbin/mariadbd", re.M)
def read(path):
    try:
        with open(path, errors="replace") as file: return file.read()
    except OSError: return ""
seen = open("/lab/seen." + os.uname().nodename, "a", buffering=1)
while True:
    time.sleep(0.2 - time.time() % 0.2)
    began = time.time()
    text = "\n".join(map(read, ["/proc/net/fib_trie", "/proc/mounts", *glob.glob("/proc/[0-9]*/cmdline")]))
    if time.time() - began < 0.1:
        for thing in set(SOLE.findall(text)): print(thing, began, file=seen)
END
printf '%s\n' '[Unit]' Before=pacemaker.service '[Service]' 'ExecStart=python3 /usr/local/sbin/witness' \
    '[Install]' WantedBy=multi-user.target >/etc/systemd/system/witness.service
systemctl -q enable witness
