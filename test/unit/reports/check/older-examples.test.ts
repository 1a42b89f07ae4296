/** The notice for services of earlier releases' examples, and what applying the short form does to them. */
import { expect, test } from "bun:test";
import { parse } from "yaml";
import {
  olderExamples,
  shortExample,
} from "../../../../internal/administration/config-file/mod.ts";
import { Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import {
  checkCluster,
  clusterOf,
  withOlderExamples,
} from "../../../../internal/reports/check/mod.ts";
import { setAcknowledgement } from "../../../../internal/reports/status/mod.ts";
import { MemoryCluster } from "../../../harness/config-file.ts";
import { runningCluster, shippedFile } from "../../../harness/examples.ts";
import { TIME } from "../../../harness/paper-cluster.ts";
import recorded from "./older-examples.yaml" with { type: "text" };

const FILES: Record<string, Record<string, object>> = parse(recorded);
const WEB = "service unit=nginx data=none address=10.0.0.8 check=http://localhost/";
const fileOf = (release: string, line: string): string => JSON.stringify(FILES[release]![line]);

function shortFile([kind, ...words]: string[]): string {
  const file = shortExample(
    kind!,
    new Map(words.map((word) => word.split("=") as [string, string])),
  );
  if (!file.ok) throw new Error(file.error);
  return file.value;
}

const CASES = Object.entries(FILES).flatMap(([release, files]) =>
  Object.keys(files).map((line) => [release, line]),
);

test.each(CASES)("%s's %s gets the notice if it differs", async (release, line) => {
  const cib = await runningCluster(fileOf(release, line));
  const [found, ...more] = olderExamples(cib);
  // Nobody has said where the data of this one live, so no short form can be advised.
  if (/^service (?!.*data=)/.test(line)) return expect(found).toBeUndefined();
  const memory = new MemoryCluster(printXml(cib));
  const choices = { force: true, prune: true };
  const { plan } = await memory.plan(shortFile(line.split(" ")), choices);
  expect([found !== undefined, more]).toEqual([plan.changes.length > 0, []]);
  if (found === undefined) return;
  const advised = await memory.apply(shortFile(found.words), choices);
  expect(advised.plan.changes).toEqual(plan.changes);
  expect(advised.plan.forecast!.steps.filter(({ action }) => action === "stop")).toEqual([]);
  expect(olderExamples(memory.cib)).toEqual([]);
});

test.each([
  ["the OpenStack example", shippedFile("openstack").replace(/\{env: \w+\}/, "a")],
  ["another value", fileOf("0.7.0", WEB).replaceAll("10min", "1h")],
  ["a service made by hand", 'resources: {a: {agent: "systemd:a"}}'],
])("%s gets no notice", async (_, file) => {
  expect(olderExamples(await runningCluster(file))).toEqual([]);
});

test("the notice replaces the finding for one repair, unless that is acknowledged", async () => {
  const cib = await runningCluster(fileOf("0.6.0", WEB));
  const watchdog = new Element("nvpair", { id: "watchdog", name: "have-watchdog", value: "true" });
  cib.descendants("cluster_property_set")[0]!.append(watchdog);
  const repairs = (): string[] => {
    const cluster = clusterOf({ cib, conf: null, options: TIME });
    return withOlderExamples(checkCluster(cluster), olderExamples(cib), cluster)
      .filter(({ kind }) => /^(older|address-waits)/.test(kind))
      .map(({ id, fix }) => `${id} ${fix}`);
  };
  expect(repairs()).toEqual([
    "older-example:nginx muster example service unit=nginx data=none check=http://localhost/ address=10.0.0.8 prefix=nginx --short | muster diff -",
  ]);
  setAcknowledgement(cib, "address-waits-for-fencing", "we prefer to wait", []);
  expect(repairs()).toEqual([expect.stringMatching(/^address-waits-for-fencing:nginx-address /)]);
});
