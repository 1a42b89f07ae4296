/** Which paths are a service's settings, and what is shown of them. */
import { expect, test } from "bun:test";
import {
  packagedPathsOf,
  pathsNamedIn,
  shownLines,
} from "../../../../internal/reports/settings/mod.ts";

test.each([
  ["alias_maps = hash:/etc/aliases, nis:mail.aliases", ["/etc/aliases"]],
  ["ssl_key = </etc/ssl/private/a.key\r\n", ["/etc/ssl/private/a.key"]],
  ['zone "a" { file "/etc/bind/db.a"; };', ["/etc/bind/db.a"]],
  [
    "include /etc/shop/conf.d/*.conf;\ninclude = /etc/samba/smb.conf.%m",
    ["/etc/shop/conf.d", "/etc/samba"],
  ],
  [
    "ExecStart=/opt/shop/run --config=/opt/shop/shop.yaml http://host/etc/x",
    ["/opt/shop/shop.yaml"],
  ],
  ["EnvironmentFile=-/etc/default/shop", ["/etc/default/shop"]],
  ['cert: "/opt/my shop/site.pem"', ["/opt/my shop/site.pem"]],
  ["cert file:///var/lib/acme/a.pem\nnodes /var/lib/redis/nodes.conf", ["/var/lib/acme/a.pem"]],
  ["# /etc/a\n; /etc/b\nport 1 # /etc/c\n<!--\n/etc/d\n-->", []],
  ["root /srv/www\nlog /var/log/a.log\ninclude /etc/shop/../shadow", []],
])("%j names %j", (text, paths) => {
  expect(pathsNamedIn(text)).toEqual(paths);
});

test.each([
  [
    "postfix",
    "postfix postfix/sasl init.d init.d/postfix network/if-up.d/postfix ppp ppp/ip-up.d ppp/ip-up.d/postfix rsyslog.d rsyslog.d/postfix.conf",
    "postfix",
  ],
  [
    "bind9",
    "bind bind/named.conf default default/named apparmor.d/usr.sbin.named",
    "bind default/named",
  ],
  ["mariadb", "mysql mysql/mariadb.cnf logrotate.d/mariadb cron.daily/mariadb", "mysql"],
  ["mariadb", "my.cnf.d/mariadb-server.cnf insserv.conf.d/mariadb", "my.cnf.d my.cnf"],
  ["openldap", "ldap ldap/schema ldap/schema/core.ldif default/slapd", "ldap default/slapd"],
  ["dnsmasq", "dnsmasq.conf dnsmasq.d sudoers.d", "dnsmasq.conf dnsmasq.d"],
])("of the paths of %s in /etc, only its own count", (name, brought, own) => {
  const inEtc = (names: string) => names.split(" ").map((each) => `/etc/${each}`);
  expect(packagedPathsOf([name], ["/etc", "/usr/sbin/x", ...inEtc(brought)])).toEqual(inEtc(own));
});

const shown = (before: string, after: string, path = "/etc/shop/shop.conf") =>
  shownLines(path, Buffer.from(before), Buffer.from(after));

test("the lines that go and come are shown, and no others", () => {
  expect(shown("a 1\nport 80\nz /etc/ssl/certs/site-2027.pem\n", "a 1\r\nport 81\r\n")).toEqual([
    "- port 80",
    "- z /etc/ssl/certs/site-2027.pem",
    "+ port 81",
  ]);
});

test.each([
  "password = hunter2",
  "requirepass hunter2",
  "    stats auth admin:hunter2",
  '  secret "hunter2";',
  'key "k" { algorithm hmac-md5; secret "hunter2"; };',
  "smtp_sasl_password_maps =\n  static:me:hunter2",
  "db:\n  password: |\n    one\n    hunter2",
  "api_token = \\\nhunter2",
  '"password":\n"hunter2"',
  "url = postgres://shop:hunter2@db/shop",
  "source shop:hunter2@tcp(db)/shop",
  "Environment=DB_PASS=hunter2",
  '<user name="a" password="hunter2"/>',
  "# the old password was hunter2",
  "office:$6$salt$hunter2",
  "rootpw hunter2",
  "license hunter2hunter2hunter2",
])("%j is not shown with its secret", (text) => {
  const lines = shown(text.replace("hunter2", "hunter1"), text);
  expect(lines).toHaveLength(2);
  expect(lines!.join("\n")).not.toContain("hunter");
});

test.each([
  ["/etc/postfix/sasl_passwd", "[mail]:587 me:hunter2"],
  ["/etc/dovecot/users", "me:hunter2"],
  ["/opt/shop/.env", "X=hunter2"],
  ["/etc/shop/site.pem", "-----BEGIN PRIVATE KEY-----\nhunter2"],
  ["/etc/aliases.db", "\0hunter2"],
])("nothing is shown of %s", (path, text) => {
  expect(shown("", text, path)).toBeNull();
});
