/** A web server is set up and struck three times, while a client asks it all the time. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { out } from "../../internal/command-support/program/mod.ts";
import example from "../../packaging/docs/examples/sandbox.yaml" with { type: "text" };
import { Client } from "./client.ts";
import { SERVER_PID } from "./server.ts";
import type { Stage } from "./stage.ts";

interface Fault {
  /** For the last sentence. */
  name: string;
  cause: (node: string) => string;
  strike: (stage: Stage, node: string) => unknown;
  response: (from: string, to: string) => string;
}

const FAULTS: Fault[] = [
  {
    name: "the process died",
    cause: (node) => `The web server's process on ${node} is killed.`,
    strike: ({ dir }, node) =>
      process.kill(Number(readFileSync(join(dir, node, SERVER_PID), "utf8")), "SIGKILL"),
    response: (_, to) => `The next check found it dead, and it was started again on ${to}.`,
  },
  {
    name: "the machine died",
    cause: (node) => `${node} loses power.`,
    strike: (stage, node) => stage.sandbox("kill", node),
    response: (from, to) =>
      `The others noticed that ${from} was gone, fenced it and started the web server on ${to}.\n` +
      "   (That is quick when the fence device reports the node as off. For one that hangs, real servers wait 8 s.)",
  },
  {
    name: "a machine was shut down in order",
    cause: (node) => `${node} is shut down in order.`,
    strike: (stage, node) => stage.sandbox("stop", node),
    response: (from, to) => `${from} handed the web server over to ${to} before it left.`,
  },
];

/** Returns the sentence that sums it up. */
export async function play(stage: Stage, net: string): Promise<string> {
  const address = `127.${net}.0.100`;
  const port = freePort(address);
  out("== Three servers (nodes) form a cluster. Here they are processes on this machine.\n");
  await stage.sandbox("up", "--net", net, "--port", String(port));
  await configure(stage, address, port);
  const client = new Client();
  void client.keepAsking(address, port);
  const node = await answering(stage, client);
  out(`\n== A client asks http://${address}:${port}/ all the time. ${node} answers.\n`);
  const results: string[] = [];
  for (const fault of FAULTS)
    results.push(`${await endure(fault, stage, client)} when ${fault.name}`);
  return `The client had no answer for ${results[0]}, ${results[1]},\nand ${results[2]}.`;
}

/** So that the demo disturbs neither the user's own sandbox nor a web server. */
function freePort(hostname: string): number {
  using listener = Bun.listen({ hostname, port: 0, socket: { data: () => {} } });
  return listener.port;
}

async function configure(stage: Stage, address: string, port: number): Promise<void> {
  const file = example.replaceAll("127.0.0.100", address).replaceAll("8080", String(port));
  writeFileSync(join(stage.dir, "cluster.yaml"), file);
  await stage.on(
    "node1",
    "muster check --acknowledge no-alert --reason 'The demo shows each fault'",
  );
  out("\n== One file says what the cluster runs. (The command pcs can configure the same.)\n");
  out(file.replace(/^(?=.)/gm, "   "));
  out("\n== 'muster apply' shows what it will change, and what the cluster will then do.\n");
  await stage.show("node1", "muster apply cluster.yaml --yes");
}

async function answering(stage: Stage, client: Client): Promise<string> {
  await stage.until("the web server answers", () => client.node !== null);
  return client.node!;
}

/** Returns how long the client had no answer. */
async function endure(fault: Fault, stage: Stage, client: Client): Promise<string> {
  await stage.untilWhole(await answering(stage, client));
  const from = await answering(stage, client);
  out(`\n== ${fault.cause(from)}\n`);
  const earlier = client.silences.length;
  await fault.strike(stage, from);
  await stage.until(
    "the web server is back",
    () => client.silences.length > earlier || (client.node ?? from) !== from,
  );
  const to = await answering(stage, client);
  const awayMs = client.silences
    .slice(earlier)
    .reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  const away = `${(awayMs / 1000).toFixed(1)} s`;
  out(`   ${fault.response(from, to)}\n   No answer for ${away}.\n`);
  await stage.on(to, "crm_resource --wait");
  await stage.show(to, "pcs resource status");
  return away;
}
