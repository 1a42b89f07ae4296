import { expect, test } from "bun:test";
import { takeBack, undoableChanges } from "../../../../internal/foundations/changes/mod.ts";
import { type Element, parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";

function cib({
  resources = "",
  constraints = "",
  node = "",
  properties = "",
  client = "pcs",
}): Element {
  const parsed = parseXml(`<cib update-client="${client}"><configuration>
    <crm_config><cluster_property_set id="options">${properties}</cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"><instance_attributes id="n">${node}</instance_attributes></node></nodes>
    <resources>${resources}</resources><constraints>${constraints}</constraints></configuration></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

const pair = (name: string, value: string, id = name) =>
  `<nvpair id="${id}" name="${name}" value="${value}"/>`;
const primitive = (id: string, role = "") =>
  `<primitive id="${id}">${role && `<meta_attributes id="${id}-meta">${pair("target-role", role, `${id}-role`)}</meta_attributes>`}</primitive>`;
const group = (...ids: string[]) => ({
  resources: `<group id="g">${ids.map((id) => primitive(id)).join("")}</group>`,
});
type State = Parameters<typeof cib>[0];

const changesOf = (states: State[]) =>
  undoableChanges(states.map((state, at) => ({ cib: cib(state), atMs: at * 1000 })));

/** The last state without one change, or what is in the way. */
function undone(states: State[], which = -1): string {
  const now = cib(states.at(-1)!);
  const changes = changesOf(states);
  const taken = takeBack(changes.at(which)!, changes.slice(which).slice(1), now);
  return taken.ok ? printXml(now) : `conflict: ${taken.error}`;
}
const text = (state: State) => printXml(cib(state));

const client = "pcs-temporary";
const DELETION = [
  { resources: primitive("a") + primitive("b") + primitive("c") },
  { resources: primitive("a") + primitive("b", "Stopped") + primitive("c"), client },
  { resources: primitive("a") + primitive("c") },
];

test("a deleted resource comes back enabled, in its place", () => {
  expect(undone(DELETION)).toBe(text(DELETION[0]!));
});

test("one that was disabled on purpose before its deletion comes back disabled", () => {
  const stopped = { ...DELETION[1]!, client: "pcs" };
  expect(undone(DELETION.with(1, stopped))).toBe(text(stopped));
});

test("later changes stay, and so does what agents have written since", () => {
  const [old, now] = [pair("db-data-status", "LATEST"), pair("db-data-status", "DISCONNECT")];
  const states = [
    { node: old },
    { node: now + pair("standby", "on") },
    { node: now + pair("standby", "on"), resources: primitive("a") },
  ];
  expect(undone(states, 0)).toBe(text({ node: now, resources: primitive("a") }));
});

test("what only programs have changed is no change", () => {
  const ban = '<rsc_location id="drbd-fence-by-handler-r0"/>';
  const written = {
    properties: pair("dc-version", "3"),
    node: pair("master-db", "5"),
    constraints: ban,
  };
  expect(changesOf([{}, written])).toEqual([]);
});

test("a setting that was changed again is not taken back", () => {
  const states = ["1", "2", "3"].map((value) => ({ properties: pair("batch-limit", value) }));
  expect(undone(states, 0)).toBe("conflict: batch-limit");
  expect(undone(states, 1)).toBe(text(states[1]!));
});

test("a new resource that was changed since is not deleted", () => {
  const states = [{}, { resources: primitive("a") }, { resources: primitive("a", "Started") }];
  expect(undone(states, 0)).toBe("conflict: a");
});

test("the order of a group is taken back", () => {
  expect(undone([group("a", "b"), group("b", "a"), group("b", "a", "c")], 0)).toBe(
    text(group("a", "b", "c")),
  );
});

const steady = { resources: primitive("a") };
const stopped = { resources: primitive("a", "Stopped") };
const more = { resources: primitive("a") + primitive("b") };
const banned = { ...steady, constraints: '<rsc_location id="cli-ban-a-on-n1"/>' };

test.each([
  ["a move", [{ ...banned, client }, steady], 0],
  ["a restart", [{ ...stopped, client }, steady], 0],
  ["a ban and its end", [banned, steady], 2],
  ["a stop and a start", [stopped, steady], 2],
  ["a move that has left its ban", [{ ...banned, client }], 1],
])("%s counts as so many changes", (_, later, count) => {
  expect(changesOf([steady, ...later])).toHaveLength(count);
});

test("a change during a move is the only one", () => {
  const states = [steady, { ...banned, client }, { ...banned, ...more }, more];
  expect(changesOf(states)).toHaveLength(1);
  expect(undone(states)).toBe(text(steady));
});

test.each([
  ["a start", [steady]],
  ["a start and another stop", [steady, stopped]],
])("a stop is not taken back after %s", (_, later) => {
  expect(undone([steady, stopped, ...later], 0)).toBe("conflict: a-role");
});

test("DRBD's guard comes back with its resource, and goes with it", () => {
  const guarded = {
    ...steady,
    constraints: '<rsc_location id="drbd-fence-by-handler-r0-a" rsc="a"/>',
  };
  expect(undone([guarded, {}])).toBe(text(guarded));
  expect(undone([{}, steady, guarded])).toBe(text({}));
});

test("a guard that DRBD has lifted stays lifted", () => {
  const guarded = {
    ...steady,
    constraints: '<rsc_location id="drbd-fence-by-handler-r0-a" rsc="a"/>',
  };
  expect(undone([guarded, { ...guarded, ...more }, more])).toBe(text(steady));
});

test("what an agent has measured, and a job's bans, are no changes", () => {
  const guest = (inner: string) => ({
    resources: `<primitive id="vm" type="VirtualDomain">${inner}</primitive>`,
  });
  const measured = guest(`<utilization id="u">${pair("cpu", "2")}</utilization>`);
  const id = "cli-ban-vm-on-muster-job-n1-7-restart-0a1b2c";
  const constraints = `<rsc_location id="${id}" rsc="vm"><rule id="r"><date_expression id="d"/></rule></rsc_location>`;
  expect(changesOf([guest(""), measured, { ...measured, constraints }])).toEqual([]);
  expect(
    changesOf([guest(""), guest(`<utilization id="u">${pair("disks", "2")}</utilization>`)]),
  ).toHaveLength(1);
});

test("a gap between the saved versions is the sum of several changes", () => {
  const versions = [4, 7, 8].map((epoch) => ({
    cib: cib({ properties: pair("batch-limit", `${epoch}`) }).set("epoch", `${epoch}`),
    atMs: 0,
  }));
  expect(undoableChanges(versions).map(({ first, number }) => [first, number])).toEqual([
    [5, 7],
    [8, 8],
  ]);
});
