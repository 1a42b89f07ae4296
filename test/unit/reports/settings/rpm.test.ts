/** The questions to rpm, against a stand-in that answers in rpm's words, with the files of Red Hat's packages. */
import { afterAll, expect, test } from "bun:test";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packagesOf, RPM } from "../../../../internal/operations/packages/packages.ts";

const folder = mkdtempSync(join(tmpdir(), "muster-test-"));
const [unit, own, broken] = ["mariadb 100%.service", "own.service", "broken"].map((name) => {
  writeFileSync(join(folder, name), "");
  return join(folder, name);
}) as [string, string, string];

writeFileSync(
  join(folder, "rpm"),
  `#!/bin/sh
for last; do :; done
case $1 in
  -qf) case $last in
    '${unit}') printf "$(printf %s "\${2#--qf=}" | sed 's/%{NAME}/mariadb-server/')\\n" ;;
    '${broken}') exit 2 ;;
    *) echo "file $last is not owned by any package"; exit 1 ;;
  esac ;;
  -qa) printf '%s\\n' 'gpg-pubkey (none)' 'file file-5.39-16.el9.src.rpm' \\
    'mariadb-server mariadb-10.5.27-1.el9_5.src.rpm' 'mariadb-common mariadb-10.5.27-1.el9_5.src.rpm' \\
    'mariadb-meta mariadb-10.5.27-1.el9_5.src.rpm' \\
    'mariadb-connector-c-config mariadb-connector-c-3.2.6-1.el9_0.src.rpm' ;;
  -ql) shift 2; for name; do case $name in
    mariadb-server) printf '%s\\n' /etc/my.cnf.d/mariadb-server.cnf /var/lib/mysql ;;
    mariadb-common) echo /usr/share/mariadb ;;
    mariadb-connector-c-config) echo /etc/my.cnf ;;
    *) echo '(contains no files)' ;;
  esac; done ;;
esac
`,
  { mode: 0o755 },
);
const path = process.env["PATH"];
process.env["PATH"] = `${folder}:${path}`;
afterAll(() => {
  process.env["PATH"] = path;
  rmSync(folder, { recursive: true });
});

test("a file leads to all packages of its source, and one without a package to none", async () => {
  const paths = ["/etc/my.cnf.d/mariadb-server.cnf", "/var/lib/mysql", "/usr/share/mariadb"];
  expect([...(await packagesOf([unit, own], RPM))]).toEqual([
    [unit, { names: ["mariadb", "mariadb-server"], paths }],
  ]);
});

test("a failure of rpm does not pass for a file without a package", async () => {
  await expect(packagesOf([broken], RPM)).rejects.toThrow("rpm has failed");
});
