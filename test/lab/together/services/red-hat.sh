#!/bin/bash
# Follows root.sh, and makes the root imitate EL 9. The programs stay Debian's. They get the paths, unit names and
# arguments of Red Hat's packages, and PostgreSQL those of its project's repository. rpm knows them, and dpkg is hidden.
set -e
UNITS=/usr/lib/systemd/system
write() { mkdir -p "${1%/*}"; cat >"$1"; }

# Arguments: the name, the name of its source, and its paths. Only rpm's database changes.
package() {
  local name=$1 source=$2 top=/tmp/rpm path
  shift 2
  rm -rf $top
  {
    printf '%s\n' "Name: $source" 'Version: 1' 'Release: 1.el9' 'Summary: -' 'License: -' 'BuildArch: noarch' 'AutoReqProv: no' '%description'
    [[ $name == "$source" ]] || printf '%s\n' "%package -n $name" 'Summary: -' 'AutoReqProv: no' "%description -n $name"
    echo '%install'
    find "$@" \( -type d -printf 'mkdir -p %%{buildroot}%p\n' \) -o -printf 'install -D -m 644 /dev/null %%{buildroot}%p\n'
    echo "%files -n $name"
    for path; do echo "$path"; done
  } >/tmp/package.spec
  rpmbuild -bb --quiet --define "_topdir $top" --define '__os_install_post %{nil}' /tmp/package.spec 2>/tmp/package.log || { cat /tmp/package.log; exit 1; }
  rpm -i --justdb --nodeps $top/RPMS/noarch/*.rpm
}
write /etc/rpm/macros <<<'%_dbpath /var/lib/rpm'
rpm --initdb
printf '%s\n' 'NAME="An imitation of EL 9"' 'ID=rocky' 'ID_LIKE="rhel centos fedora"' 'VERSION_ID=9' >/usr/lib/os-release

# As muster's .rpm leaves them.
mkdir -p /etc/sysconfig
for name in corosync pacemaker pcsd sbd; do
  [[ ! -e /etc/default/$name ]] || { sed 's/^[A-Z]/# &/' /etc/default/$name >/etc/sysconfig/$name; rm /etc/default/$name; }
done

rm -f /etc/init.d/{haproxy,nginx,mariadb,php8.4-fpm,postgresql} /etc/default/{haproxy,nginx}

mkdir -p /etc/haproxy/conf.d
write /etc/sysconfig/haproxy <<<'OPTIONS=""'
# With the listeners in conf.d, a test of the main file alone fails.
sed -n '/^\(frontend\|listen\)/,$p' /etc/haproxy/haproxy.cfg >/etc/haproxy/conf.d/web.cfg
sed -i '/^\(frontend\|listen\)/,$d' /etc/haproxy/haproxy.cfg
write $UNITS/haproxy.service <<'END'
[Service]
Type=notify
EnvironmentFile=-/etc/sysconfig/haproxy
Environment="CONFIG=/etc/haproxy/haproxy.cfg" "PIDFILE=/run/haproxy.pid" "CFGDIR=/etc/haproxy/conf.d"
ExecStartPre=/usr/sbin/haproxy -f $CONFIG -f $CFGDIR -c -q $OPTIONS
ExecStart=/usr/sbin/haproxy -Ws -f $CONFIG -f $CFGDIR -p $PIDFILE $OPTIONS
ExecReload=/usr/sbin/haproxy -f $CONFIG -f $CFGDIR -c -q $OPTIONS
ExecReload=/bin/kill -USR2 $MAINPID
KillMode=mixed
SuccessExitStatus=143
END
package haproxy haproxy $UNITS/haproxy.service /usr/sbin/haproxy /etc/sysconfig/haproxy /etc/haproxy/haproxy.cfg

# /etc/my.cnf has another source than the server.
mkdir -p /etc/my.cnf.d /usr/libexec
printf '%s\n' '[client-server]' '!includedir /etc/my.cnf.d' >/etc/my.cnf
package mariadb-connector-c-config mariadb-connector-c /etc/my.cnf /etc/my.cnf.d
printf '%s\n' '[mysqld]' 'datadir=/var/lib/mysql' >/etc/my.cnf.d/mariadb-server.cnf
ln /usr/sbin/mariadbd /usr/libexec/mariadbd
write $UNITS/mariadb.service <<'END'
[Service]
Type=notify
User=mysql
Group=mysql
RuntimeDirectory=mysqld
ExecStart=/usr/libexec/mariadbd --basedir=/usr $MYSQLD_OPTS $_WSREP_NEW_CLUSTER
SendSIGKILL=no
Restart=on-abort
RestartSec=5s
TimeoutSec=300
PrivateTmp=true
END
package mariadb-server mariadb $UNITS/mariadb.service /usr/libexec/mariadbd /etc/my.cnf.d/mariadb-server.cnf
mv /etc/mysql/mariadb.conf.d/90-cluster.cnf /etc/my.cnf.d
rm -r /etc/mysql

ln /usr/sbin/php-fpm8.4 /usr/sbin/php-fpm
printf '%s\n' '[global]' 'error_log = /var/log/php-fpm.log' 'include=/etc/php-fpm.d/*.conf' >/etc/php-fpm.conf
sed 's|/run/php/php8.4-fpm.sock|/run/php-fpm/www.sock|' /etc/php/8.4/fpm/pool.d/www.conf | write /etc/php-fpm.d/www.conf
rm -r $UNITS/php8.4-fpm.service /etc/php/8.4/fpm/{php-fpm.conf,pool.d}
# Debian's program looks for its main file there.
ln -s /etc/php-fpm.conf /etc/php/8.4/fpm/php-fpm.conf
write $UNITS/php-fpm.service <<'END'
[Service]
Type=notify
ExecStart=/usr/sbin/php-fpm --nodaemonize
ExecReload=/bin/kill -USR2 $MAINPID
PrivateTmp=true
RuntimeDirectory=php-fpm
END
package php-fpm php $UNITS/php-fpm.service /usr/sbin/php-fpm /etc/php-fpm.conf /etc/php-fpm.d

mv /etc/nginx/sites-enabled/shop /tmp/shop.conf
rm -r /etc/nginx/sites-{enabled,available}
sed -i /sites-enabled/d /etc/nginx/nginx.conf
write $UNITS/nginx.service <<'END'
[Service]
Type=forking
PIDFile=/run/nginx.pid
ExecStartPre=/usr/bin/rm -f /run/nginx.pid
ExecStartPre=/usr/sbin/nginx -t
ExecStart=/usr/sbin/nginx
ExecReload=/usr/sbin/nginx -s reload
KillSignal=SIGQUIT
TimeoutStopSec=5
KillMode=mixed
PrivateTmp=true
END
package nginx nginx $UNITS/nginx.service
package nginx-core nginx /usr/sbin/nginx /etc/nginx/{nginx.conf,mime.types,fastcgi.conf}
package nginx-filesystem nginx /etc/nginx/conf.d
sed 's|/run/php/php8.4-fpm.sock|/run/php-fpm/www.sock|' /tmp/shop.conf >/etc/nginx/conf.d/shop.conf

mv /usr/lib/postgresql/17 /usr/pgsql-17
rm -rf /etc/postgresql /var/lib/postgresql/17 /usr/lib/postgresql $UNITS/postgresql{,@}.service /usr/lib/systemd/system-generators/postgresql-generator
find /usr/bin -lname '*/pg_wrapper' -delete
rm -f /usr/bin/pg_{ctl,create,drop,ls,upgrade}cluster*
ln -s /usr/pgsql-17/bin/psql /usr/bin/psql
install -d -o postgres -g postgres -m 700 /var/lib/pgsql{,/17{,/data}}
write $UNITS/postgresql-17.service <<'END'
[Service]
Type=notify
User=postgres
Environment=PGDATA=/var/lib/pgsql/17/data/
ExecStart=/usr/pgsql-17/bin/postgres -D ${PGDATA}
KillMode=mixed
KillSignal=SIGINT
END
package postgresql17-server postgresql17 $UNITS/postgresql-17.service /usr/pgsql-17/bin

# The lines of install.md, and the services' own ports.
firewall-offline-cmd -q --add-service=high-availability --add-service=http --add-service=postgresql
firewall-offline-cmd -q --add-port=8080/tcp
systemctl -q enable firewalld

rm -rf /var/lib/dpkg /var/lib/ucf /usr/bin/dpkg{,-query} /etc/debian_version /tmp/{rpm,package.*,shop.conf}
