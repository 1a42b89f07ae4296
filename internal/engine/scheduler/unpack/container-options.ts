import { replicaName } from "../../../foundations/cib/mod.ts";
import type { BundleReplica } from "../model/resource.ts";
import type { BundleSpec } from "./bundles.ts";

export interface Port {
  source: string;
  target: string;
}

export interface Mount {
  source: string;
  target: string;
  options: string | null;
  /** Each replica gets its own folder below the source. */
  subdir: boolean;
}

/**
 * The options a container is run with. The text is compared with what history recorded (as a
 * digest), so every space counts.
 */
export function runOptions(
  spec: BundleSpec,
  replica: BundleReplica,
  hosts: string,
): { options: string; mountPoints: string } {
  const name = replicaName(spec.name, replica.index);
  const out: string[] = [];
  if (spec.agent === "docker") out.push(" --restart=no");
  if (spec.ipRangeStart !== null) out.push(` -h ${name}`);
  out.push(" -e PCMK_stderr=1");
  if (spec.network !== null) out.push(` --net=${spec.network}`);
  out.push(` -e PCMK_remote_port=${spec.controlPort ?? "3121"}`);
  const points: string[] = [];
  for (const mount of spec.mounts) {
    const source = mount.subdir ? `${mount.source}/${name}` : mount.source;
    if (mount.subdir) points.push(source);
    out.push(` -v ${source}:${mount.target}${mount.options === null ? "" : `:${mount.options}`}`);
  }
  for (const port of spec.ports) {
    if (replica.ipAddress !== null) {
      out.push(` -p ${replica.ipAddress}:${port.source}:${port.target}`);
    } else if (spec.network !== "host") {
      out.push(` -p ${port.source}:${port.target}`);
    }
  }
  if (spec.options !== null) out.push(` ${spec.options}`);
  out.push(` ${hosts}`);
  return { options: out.join(""), mountPoints: points.join(",") };
}
