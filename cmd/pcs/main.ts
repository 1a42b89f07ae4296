import {
  type Output,
  type PcsEnvironment,
  readCommandLine,
  runPcs,
} from "../../internal/administration/pcs/mod.ts";
import { remoteRefusal } from "../../internal/command-support/crm/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { errOut, out } from "../../internal/command-support/program/mod.ts";
import { readDefaults } from "../../internal/host/os/mod.ts";

/** `pcs`: one command on a CIB file, a corosync.conf or the running cluster. */
export async function main(argv: string[]): Promise<number> {
  if (process.env["PCS_AUTO_COMPLETE"] !== undefined) {
    const { completionAnswer } = await import("../../internal/administration/pcs/mod.ts");
    const answer = await completionAnswer((name) => process.env[name] ?? null);
    if (answer !== null) {
      out(answer);
      return 0;
    }
  }
  const output: Output = { out, err: errOut };
  const invocation = await readCommandLine(argv, output);
  if (typeof invocation === "number") return invocation;
  const { cibFile, corosyncConf, line } = invocation;
  const onCluster = cibFile === null && corosyncConf === null && line.words[1] !== "help";
  const refusal = onCluster ? remoteRefusal() : null;
  if (refusal !== null) {
    errOut(`Error: ${refusal}\n`);
    return 1;
  }
  const outputRelease = process.env["MUSTER_PCS_OUTPUT"] ?? readDefaults()["MUSTER_PCS_OUTPUT"];
  const env: PcsEnvironment = {
    ...makeEnvironment(invocation),
    lastFindings: async () =>
      (await import("../../internal/command-support/cluster/mod.ts")).lastFindings(),
    lastLines: async (failures) =>
      (await import("../../internal/operations/service-output/mod.ts")).lastLines(failures),
  };
  return runPcs({ ...invocation, outputRelease }, env, output);
}
