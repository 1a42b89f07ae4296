/** What a node makes of its agents' and fence devices' answers. */
import { afterAll, expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { SECRETS_FOLDER, sumOf } from "../../../../internal/host/agents/mod.ts";
import { validate } from "../../../../internal/operations/check/agents.ts";
import { askDevices } from "../../../../internal/operations/check/devices.ts";
import { GoodAnswers } from "../../../../internal/operations/check/good-answers.ts";
import { parseUnit, unitStates } from "../../../../internal/operations/check/units.ts";
import { clusterOf } from "../../../../internal/reports/check/mod.ts";
import { inputOf } from "./cases.ts";

const root = mkdtempSync(join(tmpdir(), "muster-asking-"));
afterAll(() => rmSync(root, { recursive: true }));

function put(path: string, text: string): void {
  mkdirSync(dirname(root + path), { recursive: true });
  writeFileSync(root + path, text, { mode: 0o755 });
}

async function inRoot<T>(work: () => Promise<T>): Promise<T> {
  const before = process.env["MUSTER_ROOT"];
  process.env["MUSTER_ROOT"] = root;
  try {
    return await work();
  } finally {
    if (before === undefined) delete process.env["MUSTER_ROOT"];
    else process.env["MUSTER_ROOT"] = before;
  }
}

put(`${SECRETS_FOLDER}/it/login`, "hunter2");
put(`${SECRETS_FOLDER}/it/login.sign`, sumOf(Buffer.from("hunter2")));

/** `status` is what the agent does when it is asked about a node. */
async function answerOf(status: string, timeoutMs = 60_000) {
  const metadata =
    '<resource-agent name="x"><actions><action name="status"/></actions></resource-agent>';
  put("/usr/sbin/fence_x", `#!/bin/sh\n[ "$1" = -o ] && echo '${metadata}' && exit\n${status}\n`);
  const parameters = { pcmk_host_list: "node1", login: "lrm://" };
  const device = { id: "it", agent: "fence_x", parameters, source: "cib" } as const;
  const [answer] = await inRoot(() =>
    askDevices([{ device, targets: ["node1"] }], performance.now() + timeoutMs),
  );
  return answer!;
}

test("a device that is too slow for the check has not failed", async () => {
  expect((await answerOf("sleep 100", 300)).answer).toBe("late");
});

test("a device that was busy is asked once more", async () => {
  const once = `[ -e ${root}/asked ] || { touch ${root}/asked; exit 1; }`;
  expect((await answerOf(once)).answer).toBe("on");
});

test("no secret leaves the node in an agent's complaint", async () => {
  const { answer, reason } = await answerOf("echo refused $(sed -n s/^login=//p) >&2; exit 1");
  expect([answer, reason]).toEqual(["failed", "refused **removed**"]);
  put(
    "/usr/lib/ocf/resource.d/shop/app",
    '#!/bin/sh\necho "refused $OCF_RESKEY_login" >&2; exit 6\n',
  );
  const validation = { resources: ["it"], agent: "ocf:shop:app", parameters: { login: "lrm://" } };
  const { invalid } = await inRoot(() =>
    validate([{ ...validation, inUse: false }], performance.now() + 60_000),
  );
  expect(invalid).toEqual([{ resource: "it", reason: "refused **removed**" }]);
});

test("a validation that fails is disproved by a run on that node, until it has passed there", async () => {
  const { working, primitives } = clusterOf(inputOf({}));
  const host = primitives.find(({ id }) => id === "web")!.activeOn[0]!.name;
  const counts = async (code: number, inUse: boolean) => {
    put("/usr/lib/ocf/resource.d/shop/web", `#!/bin/sh\necho "no file $$" >&2; exit ${code}\n`);
    const validation = { resources: ["web"], agent: "ocf:shop:web", parameters: {}, inUse };
    return inRoot(async () => {
      const answers = new GoodAnswers(working, inUse ? host : "elsewhere", false);
      const { invalid } = await answers.validate([validation], performance.now() + 60_000);
      answers.save();
      return invalid.length > 0;
    });
  };
  expect([await counts(6, false), await counts(6, false)]).toEqual([true, true]);
  await counts(0, true);
  expect(await counts(6, false)).toBe(false);
  await counts(0, false);
  expect(await counts(6, false)).toBe(true);
});

test("a repeated check follows the boot's units again only after a find, or for another service", async () => {
  const { working } = clusterOf(inputOf({}));
  const startersOf = (unit: string, wanted: string, reuses: boolean) =>
    inRoot(async () => {
      const show = async (names: readonly string[]) =>
        new Map(
          (wanted === "no answer" && names[0] === "default.target" ? [] : names).map((name) => {
            const wants = name === "default.target" ? wanted : "";
            return [name, parseUnit(`Id=${name}\nLoadState=loaded\nWants=${wants}`)];
          }),
        );
      const answers = new GoodAnswers(working, "node1", reuses);
      const plan = { units: [unit], rivalUnits: [unit], resourceUnits: [] };
      const units = await unitStates(plan, 60_000, answers, show);
      answers.save();
      return units[unit]!.starters!.length;
    });
  expect(await startersOf("a.service", "", false)).toBe(0);
  expect(await startersOf("a.service", "a.service", true)).toBe(0);
  expect(await startersOf("b.service", "b.service", true)).toBe(1);
  expect(await startersOf("b.service", "b.service", true)).toBe(1);
  expect(await startersOf("b.service", "", true)).toBe(0);
  expect(await startersOf("b.service", "b.service", false)).toBe(1);
  expect(await startersOf("b.service", "no answer", true)).toBe(0);
  expect(await startersOf("b.service", "b.service", true)).toBe(1);
});
