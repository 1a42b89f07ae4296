#!/bin/bash
# Runs in the machines' root before its first boot: the applications' own settings. None starts by itself.
set -e
systemctl -q disable haproxy nginx php8.4-fpm mariadb postgresql redis-server phpsessionclean.timer 2>/dev/null
systemctl -q enable pcsd
echo hacluster:lab | chpasswd
mkdir -p /etc/muster/rolling
printf '%s\n' '#!/bin/sh' 'test ! -e /root/patch-fails' >/etc/muster/rolling/patch
chmod 755 /etc/muster/rolling/patch

# The site stores each order as a row and as a file.
printf '%s\n' '[mysqld]' 'innodb_log_file_size = 8M' 'innodb_buffer_pool_size = 32M' >/etc/mysql/mariadb.conf.d/90-cluster.cnf
rm /etc/nginx/sites-enabled/default
cat >/etc/nginx/sites-enabled/shop <<'END'
server {
  listen 8080;
  access_log off;
  root /usr/share/shop;
  location ~ \.php$ { include snippets/fastcgi-php.conf; fastcgi_pass unix:/run/php/php8.4-fpm.sock; }
}
END
mkdir /usr/share/shop /srv/shop
cat >/usr/share/shop/add.php <<'END'
<?php $n = (int) $_GET["n"];
(new mysqli("localhost", "shop", "shop", "shop"))->query("replace into orders values ($n)");
if (touch("/srv/shop/uploads/$n")) echo "stored"; else http_response_code(500);
END
cat >/usr/share/shop/all.php <<'END'
<?php foreach ((new mysqli("localhost", "shop", "shop", "shop"))->query("select n from orders") as $row)
  if (is_file("/srv/shop/uploads/$row[n]")) echo "$row[n]\n";
END

echo 'host postgres app samenet trust' >>/etc/postgresql/17/main/pg_hba.conf

printf '%s\n' 'bind 0.0.0.0' 'requirepass lab' 'masterauth lab' 'appendonly yes' 'repl-diskless-sync-delay 0' 'shutdown-timeout 0' 'shutdown-on-sigterm force' >>/etc/redis/redis.conf
# Redis's programs hang at their start under libfaketime, which the event wrong-clock gives to the cluster's programs.
find /usr/lib/ocf /etc/muster -type f -name '*redis' -exec sed -i '1a unset LD_PRELOAD' {} +

cat >/etc/systemd/system/billing.timer <<'END'
[Timer]
OnCalendar=*:*:0/2
AccuracySec=100ms
END
cat >/etc/systemd/system/billing.service <<'END'
[Unit]
StartLimitIntervalSec=0
[Service]
Type=oneshot
# The machines share a few cores, and a run that had to wait for one would look like an outage.
CPUSchedulingPolicy=fifo
ExecStart=bash -c 'echo $$EPOCHREALTIME $$EPOCHREALTIME - %H >>/lab/answers.timer'
END
# So would a wait of systemd itself, behind the judge's `muster status`. The kernel shares the cores among sessions
# first (autogroups in sched(7)), so a nice value is of no use. Each service has its own session, with the usual priority.
cat >/etc/systemd/system/prompt-timers.service <<'END'
[Service]
Type=oneshot
ExecStart=-sh -c 'echo -20 >/proc/1/autogroup'
[Install]
WantedBy=multi-user.target
END
systemctl -q enable prompt-timers
