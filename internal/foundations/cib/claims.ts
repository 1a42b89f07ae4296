/** The device, address or unit that a resource needs for itself alone. */
import type { Element } from "../xml/mod.ts";
import { holdersOf, usualParameters } from "./inheritance.ts";
import { knownAgent } from "./known-agents.ts";

/** File systems that are made to be mounted more than once. */
const SHAREABLE = /^(nfs4?|cifs|smbfs|efs|ceph|glusterfs|gfs2|ocfs2|tmpfs|overlay|none)$/;

/** Such as `the address 192.0.2.1`; null if the primitive runs nothing that is known to be exclusive. */
export function claimOf(primitive: Element): string | null {
  const [whole] = holdersOf(primitive);
  const type = whole.get("type") ?? "";
  if (["systemd", "service", "lsb"].includes(whole.get("class") ?? ""))
    return `the unit ${type.replace(/\.service$/, "")}`;
  const [noun, ...names] = knownAgent(type).claims ?? [];
  const parameters = usualParameters(primitive);
  const values = names.flatMap((name) => parameters[name] ?? []);
  const isShared =
    SHAREABLE.test(parameters["fstype"] ?? "") || /\bbind\b/.test(parameters["options"] ?? "");
  return values.length === 0 || isShared ? null : `the ${noun} ${values.join("/")}`;
}
