#!/bin/bash
# Runs in the root before its first boot. No application starts by itself; the name server does not recurse, and the mail server does not relay.
systemctl -q disable postfix dovecot smbd nmbd named nginx docker docker.socket containerd
useradd -m -u 2000 office
printf 'first\nfirst\n' | smbpasswd -s -a office >/dev/null
postconf -e myhostname=mail.example.test mydestination=example.test default_transport=error relay_transport=error \
  inet_protocols=ipv4 smtp_dns_support_level=disabled smtpd_peername_lookup=no smtpd_relay_restrictions=reject_unauth_destination
echo 'listen = *' >/etc/dovecot/local.conf
install -d -o office /srv/files
cat >/etc/samba/smb.conf <<'END'
[global]
server role = standalone server
disable netbios = yes
load printers = no
disable spoolss = yes
[files]
path = /srv/files
read only = no
END
cd /etc/bind || exit
echo 'options { directory "/var/cache/bind"; recursion no; dnssec-validation no; notify no; listen-on-v6 { none; }; };' >named.conf.options
echo 'zone "." { type primary; file "/etc/bind/db.no-root"; };' >named.conf.root-hints
echo 'zone "example.test" { type primary; file "/etc/bind/db.example"; };' >named.conf.local
# shellcheck disable=SC2016
printf '%s\n' '$TTL 60' '@ SOA localhost. root.localhost. 1 60 60 60 60' '@ NS localhost.' | tee db.no-root >db.example
echo 'localhost. A 127.0.0.1' >>db.no-root
echo 'www A 192.0.2.1' >>db.example

# Two versions of a package. The second changes its unit and a file of its settings, adds one, and drops one.
for version in 1 2; do
  package=/tmp/tide-$version
  mkdir -p $package/{DEBIAN,etc/tide,usr/lib/systemd/system}
  printf 'Package: tide\nVersion: %s\nArchitecture: all\nMaintainer: lab\nDescription: lab\n' $version >$package/DEBIAN/control
  printf '[Service]\nExecStart=sleep %s000000\n' $version >$package/usr/lib/systemd/system/tide.service
  echo "version $version" | tee $package/etc/tide/tide.conf >$package/etc/tide/only-$version.conf
  echo /etc/tide/tide.conf >$package/DEBIAN/conffiles
  dpkg-deb --build $package /opt/tide-$version.deb >/dev/null
done
dpkg -i /opt/tide-1.deb >/dev/null
