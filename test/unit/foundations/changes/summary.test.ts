import { expect, test } from "bun:test";
import { changeSummary } from "../../../../internal/foundations/changes/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

type Parts = {
  inner?: string;
  resources?: string;
  constraints?: string;
  node?: string;
  more?: string;
};

function cib({ inner = "", resources = "", constraints = "", node = "", more = "" }: Parts) {
  const parsed = parseXml(`<cib><configuration>
    <nodes><node id="1" uname="node1">${node}</node></nodes>
    <resources><primitive id="web" class="ocf" provider="p" type="Web">${inner}</primitive>${resources}</resources>
    <constraints>${constraints}</constraints>${more}</configuration></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

const pair = (set: string, name: string, value: string) =>
  `<${set} id="s"><nvpair id="p" name="${name}" value="${value}"/></${set}>`;
const parameter = (name: string, value: string) => ({
  inner: pair("instance_attributes", name, value),
});
const location = (id: string, score: string) => ({
  constraints: `<rsc_location id="${id}" rsc="web" node="node1" role="Started" score="${score}"/>`,
});
const summary = (before: Parts, after: Parts) => changeSummary(cib(before), cib(after)).join("; ");

test.each<[string, string, Parts]>([
  [
    "moved web to node1",
    "cleared the move of web to node1",
    location("cli-prefer-web", "INFINITY"),
  ],
  [
    "banned web from node1",
    "cleared the ban of web from node1",
    location("cli-ban-web-on-node1", "-INFINITY"),
  ],
  ["added constraint c (web prefers node1, score 50)", "removed constraint c", location("c", "50")],
  ["disabled web", "enabled web", { inner: pair("meta_attributes", "target-role", "Stopped") }],
  [
    "put node1 in standby",
    "took node1 out of standby",
    { node: pair("instance_attributes", "standby", "on") },
  ],
  ["set ip of web to 192.0.2.7", "removed ip of web", parameter("ip", "192.0.2.7")],
  [
    "turned maintenance mode on",
    "turned maintenance mode off",
    {
      more: `<crm_config>${pair("cluster_property_set", "maintenance-mode", "true")}</crm_config>`,
    },
  ],
  [
    "added the monitor operation of web (interval=10s)",
    "removed the monitor operation of web",
    { inner: `<operations><op id="o" name="monitor" interval="10s"/></operations>` },
  ],
  [
    "created resource db (systemd:pg)",
    "deleted resource db",
    {
      resources: `<primitive id="db" class="systemd" type="pg">${parameter("a", "1").inner}</primitive>`,
    },
  ],
  [
    "added constraint o (promote db, then start web)",
    "removed constraint o",
    {
      constraints: `<rsc_order id="o" first="db" first-action="promote" then="web" then-action="start"/>`,
    },
  ],
])("%s, and back: %s", (done, undone, parts) => {
  expect(summary({}, parts)).toBe(done);
  expect(summary(parts, {})).toBe(undone);
  expect(summary(parts, parts)).toBe("");
});

test.each([
  ["password", "1234"],
  ["passwd", "/looks/like/a/path"],
  ["webhook", "/services/T01/B02/Xy9abc"],
  ["code", "4711"],
  ["unlock_phrase", "hunter"],
  ["url", "db://me:hunter@host"],
])("the value of %s is not logged, nor is the one that it replaces", (name, value) => {
  const hidden = `${name} of web (the value is not logged)`;
  expect(summary({}, parameter(name, value))).toBe(`set ${hidden}`);
  expect(summary(parameter(name, value), parameter(name, "1"))).toBe(`changed ${hidden}`);
  expect(summary(parameter(name, value), {})).toBe(`removed ${name} of web`);
});

test("the address of an alert's recipient is not logged", () => {
  const alerts = (inner: string) => ({
    more: `<alerts><alert id="a" path="/x">${inner}</alert></alerts>`,
  });
  expect(
    summary(alerts(""), alerts(`<recipient id="chat" value="https://chat.example/T1"/>`)),
  ).toBe("added alert recipient chat (the value is not logged)");
});

test("a large change is cut short", () => {
  const resources = Array.from({ length: 25 }, (_, i) => `<primitive id="r${i}"/>`).join("");
  const texts = changeSummary(cib({}), cib({ resources }));
  expect(texts).toHaveLength(11);
  expect(texts.at(-1)).toBe("and 15 more changes");
});

test("a property that an agent keeps its records in is nobody's change", () => {
  const property = (name: string) => ({
    more: `<crm_config>${pair("cluster_property_set", name, "1")}</crm_config>`,
  });
  expect(summary({}, property("postgres-last-promotion"))).toBe("");
  expect(summary({}, property("batch-limit"))).toContain("batch-limit");
});
