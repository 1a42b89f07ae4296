/** The certificates with which the nodes of a cluster prove themselves to its arbitrator. */
import { Limits } from "../../../foundations/base/mod.ts";
import { NODE_CERTIFICATES } from "../../../ring/qdevice/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, LibraryError } from "../frame/report.ts";
import type { Verb } from "../frame/route.ts";
import { explainFailure } from "../nodes/access.ts";
import { askAll, type Target, targets } from "../nodes/everywhere.ts";

const TOOL = "corosync-qdevice-net-certutil";
const CA_PEM = "-----BEGIN CERTIFICATE-----";

/** Certificates, requests and keys travel in base64. */
async function certutil(context: PcsContext, words: string[], base64 = ""): Promise<void> {
  const { code, stderr } = await context.env.tool([TOOL, ...words], base64);
  if (code === 0) return;
  throw new LibraryError(error(`Unable to set up quorum device certificates: ${stderr.trim()}`));
}

/** A file that the tool has just written. In a dry run it has not run. */
async function written(context: PcsContext, file: string): Promise<string> {
  if (context.dryRun) return "";
  const bytes = await context.env.systemBytes(`${NODE_CERTIFICATES}/${file}`);
  return bytes?.toBase64() ?? context.die(`Unable to read ${NODE_CERTIFICATES}/${file}`);
}

async function askArbitrator(
  context: PcsContext,
  host: string,
  request: string,
  form: Record<string, string> = {},
): Promise<string> {
  const [arbitrator] = await targets(context, [host]);
  const answer = await context.env.nodes.call(arbitrator!.host, `remote/${request}`, form);
  if (answer.ok) return answer.body;
  throw new LibraryError(error(explainFailure(host, answer)));
}

function authorityOf(context: PcsContext, host: string): Promise<string> {
  return askArbitrator(context, host, "qdevice_net_get_ca_certificate");
}

/** What the node had stays until the new CA is known to be a certificate. */
async function trust(context: PcsContext, authority: string): Promise<void> {
  const text = Buffer.from(authority.slice(0, Limits.qdeviceCertificateBytes), "base64").toString();
  if (!context.dryRun && !text.includes(CA_PEM))
    throw new LibraryError(error("The CA certificate of the arbitrator is not PEM in base64"));
  await context.env.removeAll(NODE_CERTIFICATES);
  await certutil(context, ["-i", "-c", "-"], authority);
}

/** Gets this node a certificate. Returns it with its key, for the other nodes. */
async function enrol(context: PcsContext, host: string, clusterName: string): Promise<string> {
  await certutil(context, ["-r", "-n", clusterName]);
  const signed = await askArbitrator(context, host, "qdevice_net_sign_node_certificate", {
    certificate_request: await written(context, "qdevice-net-node.crq"),
    cluster_name: clusterName,
  });
  await certutil(context, ["-M", "-c", "-"], signed);
  return written(context, "qdevice-net-node.p12");
}

/** The same request to all nodes. `done` is the line for a node that has carried it out. */
export async function onNodes(
  context: PcsContext,
  nodes: readonly Target[],
  request: string,
  form: (node: Target) => Record<string, string>,
  done: (answer: string) => string | null,
): Promise<void> {
  const failures: string[] = [];
  await askAll(context, nodes, `remote/${request}`, form, ({ name }, answer) => {
    const line = answer.ok ? done(answer.body) : null;
    if (line !== null) context.report.info(`${name}: ${line}`);
    if (!answer.ok) failures.push(explainFailure(name, answer));
  });
  if (failures.length > 0) throw new LibraryError(failures.map((text) => error(text)));
}

/** This node must be among `nodes`, or trust that arbitrator already. */
export async function distributeCertificates(
  context: PcsContext,
  nodes: readonly Target[],
  host: string,
  clusterName: string,
): Promise<void> {
  context.report.info("Setting up qdevice certificates on nodes...");
  const ca_certificate = await authorityOf(context, host);
  const storage = "qdevice_net_client_init_certificate_storage";
  await onNodes(
    context,
    nodes,
    storage,
    () => ({ ca_certificate }),
    () => null,
  );
  const certificate = await enrol(context, host, clusterName);
  const request = "qdevice_net_client_import_certificate";
  await onNodes(
    context,
    nodes,
    request,
    () => ({ certificate }),
    () => "Succeeded",
  );
}

/** `qdevice net-client setup | import-certificate | destroy`, with base64 on standard input. */
export function netClient(verb: "setup" | "import-certificate" | "destroy"): Verb {
  return async (context, argv, options) => {
    options.allowOnly([]);
    if (argv.length > 0) throw new CommandLineError();
    if (verb === "destroy") return context.env.removeAll(NODE_CERTIFICATES);
    const input = context.env.stdin();
    if (!input.ok) return context.die(input.error);
    await (verb === "setup"
      ? trust(context, input.value)
      : certutil(context, ["-m", "-c", "-"], input.value));
  };
}

function hostAndCluster(argv: string[], options: Options): [host: string, cluster: string] {
  options.allowOnly([]);
  const [host, cluster] = argv;
  if (!host || !cluster || argv.length > 2)
    throw new CommandLineError("Expected arguments: <qnetd_host> <cluster_name>");
  return [host, cluster];
}

/** `quorum device check_local_qnetd_certs HOST CLUSTER`. */
export async function checkLocal(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  const [host, cluster] = hostAndCluster(argv, options);
  const authority = await authorityOf(context, host);
  const { code } = await context.env.tool([TOOL, "-t", "-c", "-", "-n", cluster], authority);
  context.print(code === 0 ? "certificate present" : "certificate missing");
}

/** `quorum device setup_local_qnetd_certs HOST CLUSTER`. */
export async function setUpLocal(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  const [host, cluster] = hostAndCluster(argv, options);
  await trust(context, await authorityOf(context, host));
  await enrol(context, host, cluster);
}
