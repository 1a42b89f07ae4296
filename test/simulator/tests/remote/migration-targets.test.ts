/** A new driver may be asked to stop a service on a remote node while its migration still goes on. */
import { expect, test } from "bun:test";
import type { HistoryResult } from "../../../../internal/engine/controller/dc-types.ts";
import { MigrationTargets } from "../../../../internal/engine/controller/migrating.ts";
import { Ocf } from "../../../../internal/foundations/base/mod.ts";
import { type Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";

const PENDING = 'operation="migrate_to" migrate_target="far2" op-status="-1" rc-code="193"';
const DONE = 'operation="migrate_to" migrate_target="far2" op-status="0" rc-code="0"';
const STOPPED = 'operation="stop" op-status="0" rc-code="0"';

/** With this as the last operation on the source, and a target that shows nothing running. */
function cibWith(last: string): Element {
  const state = (node: string, op: string): string =>
    `<node_state id="${node}" uname="${node}"><lrm><lrm_resources><lrm_resource id="vm">
    <lrm_rsc_op id="vm_last_0" ${op}/></lrm_resource></lrm_resources></lrm></node_state>`;
  const parsed = parseXml(
    `<cib><status>${state("far1", last)}${state("far2", STOPPED)}</status></cib>`,
  );
  if (!parsed.ok) throw new Error("not XML");
  return parsed.value;
}

function result(task: string, rc: number): HistoryResult {
  return { node: "far1", resource: "vm", task, intervalMs: 0, rc } as HistoryResult;
}

test("the target is probed after a stop that overtook the migration", () => {
  const targets = new MigrationTargets();
  targets.reprobeAfter(result("migrate_to", Ocf.none), cibWith(PENDING));
  const changes = targets.reprobeAfter(result("stop", Ocf.ok), cibWith(STOPPED));
  expect(changes.flatMap(({ xpath }) => xpath ?? [])).toEqual([expect.stringContaining("far2")]);
});

test("it is not after a stop that followed the migration's result", () => {
  const targets = new MigrationTargets();
  targets.reprobeAfter(result("migrate_to", Ocf.none), cibWith(PENDING));
  targets.reprobeAfter(result("migrate_to", Ocf.ok), cibWith(DONE));
  expect(targets.reprobeAfter(result("stop", Ocf.ok), cibWith(STOPPED))).toEqual([]);
});
