/**
 * The control plane of openstack.md with Debian's Keystone and Cinder, under a client that creates projects and volumes.
 * See harness/checks.ts for its use. With `reference`, name the checks `power-loss` and `power-cut`.
 */
import { runChecks } from "../harness/checks.ts";
import { CHECKS } from "./openstack/faults.ts";
import { cloudRoot } from "./openstack/machines.ts";
import { setUp } from "./openstack/site.ts";

await runChecks({ nodes: 3, bare: true, root: cloudRoot, prepare: setUp }, CHECKS);
