/**
 * What a newcomer does, as an ordinary user in a Debian 13 root that has nodejs, npm and git. Takes the
 * last commit of this clone. Needs the lab's roots and the host's way to npm's registry.
 * Usage: [TESTS="FILE …"] bun run test/lab/packages/bare.ts [CHECK …]
 */
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { $ } from "bun";
import { choose, ensure } from "../harness/checks.ts";
import { LAB_DIR, lab, unusable } from "../harness/machines.ts";
import { Root } from "./parts/root.ts";

const CERTIFICATES = "/etc/ssl/certs/ca-certificates.crt";
const OUTPUT = join(LAB_DIR, "results/bare");
const LIMIT_MS = 3_600_000;
const tests = process.env["TESTS"];

const CLONE = "rm -rf muster; git clone -q muster.git; cd muster";
const USE_AND_REMOVE = `cd; muster demo
muster links .local/bin; pcs --version
muster sandbox up --net 49; muster sandbox exec node1 -- pcs status; muster sandbox down
muster links --remove .local/bin; npm uninstall -g muster
test -z "$(find .local ! -type d)"`;
const DEMO = /^The client had no answer.*\n.*/gm;

const CHECKS = [
  { name: "demo", script: `${CLONE}; npm run demo`, shows: DEMO },
  {
    name: "test",
    script: tests
      ? `${CLONE}; npm run setup; npm run build; npx bun test --timeout 60000 ${tests}`
      : `${CLONE}; npm test`,
    shows: /^ *\d+ (pass|skip|fail)$/gm,
  },
  {
    name: "git",
    script: `npm install -g git+file://$HOME/muster.git; ${USE_AND_REMOVE}`,
    shows: DEMO,
  },
  {
    name: "tarball",
    script: `${CLONE}; npm pack; npm install -g ./muster-*.tgz; ${USE_AND_REMOVE}`,
    shows: DEMO,
  },
];

async function addUser(root: Root): Promise<void> {
  const registry = await $`npm config get registry`.text();
  root.write(
    "/home/user/.npmrc",
    `prefix=/home/user/.local\ncafile=${CERTIFICATES}\nregistry=${registry}`,
  );
  copyFileSync(CERTIFICATES, join(root.path, CERTIFICATES));
  copyFileSync("/etc/hosts", join(root.path, "etc/hosts"));
  const source = `file://${join(import.meta.dir, "../../..")}`;
  await $`git clone -q --bare --depth 1 ${source} ${root.path}/home/user/muster.git`;
  root.must("useradd -M user && chown -R user: /home/user");
}

function runCheck(root: Root, { name, script, shows }: (typeof CHECKS)[number]): void {
  root.write("/check", `exec 2>&1; cd; export PATH=$HOME/.local/bin:/usr/bin:/bin\n${script}\n`);
  // The shell stays, to reap orphans as the first process of a machine does.
  const { ok, out } = root.run(
    "mount -t sysfs -o ro none /sys; runuser -u user -- bash -e /check; exit",
    LIMIT_MS,
  );
  const file = join(OUTPUT, `${name}.log`);
  writeFileSync(file, out);
  const seen = out.match(shows)?.join().replace(/\s+/g, " ");
  if (ok && seen !== undefined) return console.log(`ok      ${name}: ${seen}`);
  console.log(`FAILED  ${name}: see ${file}\n${out.slice(-2000)}`);
  process.exitCode = 1;
}

const chosen = choose(CHECKS, process.argv.slice(2));
if (unusable() !== null) console.log(`SKIPPED: ${unusable()}`);
else {
  const made = lab("rootfs", "nodejs", "nodejs", "npm", "git");
  ensure(made.ok, made.out);
  mkdirSync(OUTPUT, { recursive: true });
  using root = new Root("nodejs");
  await addUser(root);
  for (const check of chosen) runCheck(root, check);
}
