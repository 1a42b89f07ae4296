import { afterAll, expect, test } from "bun:test";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { PROGRAMS } from "../../lab/programs.ts";
import { inTurn, readPasses, rotationTable, twoAtATime, withRun } from "../../release/rotation.ts";
import { runStep } from "../../release/run-steps.ts";
import { GATE, ROTATION } from "../../release/steps.ts";

const folder = mkdtempSync(`${tmpdir()}/muster-test-`);
afterAll(() => rmSync(folder, { recursive: true }));

test("a step of the release check fails by its exit code, a skip or a missing prerequisite, and passes only once", async () => {
  const passes = async (command: string, missing: string | null = null) =>
    (await runStep({ name: "step", command, needs: [() => missing] }, folder)).passed;
  expect([
    await passes("false; true"),
    await passes("echo ' 2 skip'"),
    await passes("echo SKIPPED >&2"),
    await passes("true", "root"),
  ]).toEqual([false, false, false, false]);
  expect([await passes("true"), await passes("false")]).toEqual([true, true]);
});

test("a step that passes when it is repeated says so, and the failure's log stays", async () => {
  await runStep({ name: "again", command: "echo the cause; false" }, folder);
  const { result } = await runStep({ name: "again", command: "true" }, folder);
  expect(result).toMatch(/^passed in \d+ s, at attempt 2$/);
  expect(await Bun.file(`${folder}/again.1.log`).text()).toBe("the cause\n");
});

test("a step without its outside data is reported as not run, and runs once they are there", async () => {
  const step = { name: "outside", command: "false" };
  expect(await runStep({ ...step, outsideData: () => "no data" }, folder)).toEqual({
    passed: true,
    result: "NOT RUN (optional): no data",
  });
  expect((await runStep({ ...step, outsideData: () => null }, folder)).passed).toBe(false);
});

test("the rotation begins with what has never passed, and leaves out what does not fit into its time", () => {
  const slow = ["recent", "long", "old", "new"].map((name) => ({ name, command: "" }));
  const passes = {
    recent: { commit: "c", date: "2027-03-01", minutes: 5 },
    long: { commit: "b", date: "2027-02-01", minutes: 45 },
    old: { commit: "a", date: "2027-01-01", minutes: 10 },
  };
  const within = (minutes: number): string[] => {
    const names: string[] = [];
    for (const { name } of inTurn(slow, passes, () => minutes - 10 * names.length))
      names.push(name);
    return names;
  };
  expect([within(100), within(60), within(10)]).toEqual([
    ["new", "old", "long", "recent"],
    ["new", "old", "recent"],
    ["new"],
  ]);
});

test("the rotation runs two steps at a time, and nothing beside one that needs all cores", async () => {
  const steps = ["a", "b", "c", "busy", "d", "e"].map((name) => ({
    name,
    command: "",
    alone: name === "busy",
  }));
  const running = new Set<string>();
  const seen: string[] = [];
  await twoAtATime(steps, async ({ name }) => {
    seen.push([...running.add(name)].join("+"));
    await Bun.sleep(1);
    running.delete(name);
  });
  expect(seen).toEqual(["a", "a+b", "b+c", "busy", "d", "d+e"]);
  expect(running.size).toBe(0);
});

test("the rotation's table shows the first failure beside the last pass, until the next pass", () => {
  const run = (commit: string) => ({ commit, date: "2027-01-04T00:00:00Z", minutes: 3 });
  const failed = withRun({ step: run("aaa") }, "step", run("bbb"), false);
  const rows = [
    withRun(failed, "step", run("eee"), false),
    withRun(failed, "step", run("ccc"), true),
    withRun({}, "step", run("ddd"), false),
  ];
  expect(
    rows.map((each) => rotationTable([{ name: "step", command: "" }], each).split("\n")[2]),
  ).toEqual([
    "| step | aaa | 2027-01-04 | 3 | bbb |",
    "| step | ccc | 2027-01-04 | 3 |  |",
    "| step | never |  |  | ddd |",
  ]);
});

test("the rotation's record names only its steps", () => {
  const names = ROTATION.map(({ name }) => name);
  expect(Object.keys(readPasses()).filter((name) => !names.includes(name))).toEqual([]);
});

const steps = [...GATE.flat(2), ...ROTATION];

test("every program of the lab is in its table, and has a step", () => {
  const cwd = `${import.meta.dir}/../../lab`;
  const isProgram = (file: string): boolean =>
    !file.startsWith("harness/") &&
    (file.endsWith(".sh") || !/^export /m.test(readFileSync(`${cwd}/${file}`, "utf8")));
  const found = [...new Bun.Glob("*/*.{ts,sh}").scanSync({ cwd })].filter(
    (file) => isProgram(file) && file !== "platforms/common.sh",
  );
  const listed = PROGRAMS.filter(({ runs }) => runs.length > 0).map(({ file }) => file);
  expect(listed).toEqual(expect.arrayContaining(found));
  expect(listed.filter((file) => !existsSync(`${cwd}/${file}`))).toEqual([]);
});

test("the steps have names of their own, and bash can read their commands", () => {
  expect(new Set(steps.map(({ name }) => name)).size).toBe(steps.length);
  const script = steps.map(({ command }) => command).join("\n");
  expect(Bun.spawnSync(["bash", "-nc", script]).stderr.toString()).toBe("");
});
