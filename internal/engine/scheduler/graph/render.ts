import type { Element } from "../../../foundations/xml/mod.ts";
import { barredNode } from "../assign/barred-nodes.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { writeAction } from "./element.ts";
import type { Synapse } from "./graph.ts";
import { TiedSetWriter } from "./tied-sets.ts";
import { type GraphWriter, TextWriter, TreeWriter } from "./writer.ts";

/** Bytes of a piece of text, about. */
const PIECE = 1 << 16;

/**
 * The text of a graph, as `crm_simulate -G` writes it (`pretty`) or without white space, in pieces
 * of UTF-8, each good until the next is asked for: all of it may be many megabytes.
 */
export function* graphText(
  ws: WorkingSet,
  synapses: readonly Synapse[],
  pretty: boolean,
): Generator<Uint8Array> {
  const writer = new TextWriter(pretty, PIECE * 2);
  const sets = writeHead(ws, writer);
  for (let i = 0; i < synapses.length; i++) {
    writeSynapse(ws, writer, synapses[i]!, i, sets);
    if (writer.length >= PIECE) yield writer.take();
  }
  sets?.writeSets(writer);
  writer.close();
  yield writer.take();
}

/** The graph as a tree. */
export function graphElement(ws: WorkingSet, synapses: readonly Synapse[]): Element {
  const writer = new TreeWriter();
  const sets = writeHead(ws, writer);
  for (let i = 0; i < synapses.length; i++) writeSynapse(ws, writer, synapses[i]!, i, sets);
  sets?.writeSets(writer);
  return writer.root!;
}

/** Gives the writer of the tied sets, if the graph is to name them. */
function writeHead(ws: WorkingSet, writer: GraphWriter): TiedSetWriter | null {
  const config = ws.config;
  writer.open("transition_graph");
  writer.set("cluster-delay", config.clusterDelay);
  writer.set("stonith-timeout", ws.properties.text("stonith-timeout"));
  writer.set("failed-stop-offset", "INFINITY");
  writer.set("failed-start-offset", config.startFailureFatal ? "INFINITY" : "1");
  writer.set("batch-limit", config.batchLimit);
  writer.set("transition_id", "1");
  if (Number(config.migrationLimit) > 0) writer.set("migration-limit", config.migrationLimit);
  if (ws.recheckBy > 0) writer.set("recheck-by", String(ws.recheckBy));
  if (ws.interim) writer.set("interim", "true");
  const barred = barredNode(ws);
  if (barred !== null) writer.set("barred-node", barred.id);
  if (!ws.options.namesTiedSets || !ws.properties.get("independent-recovery")) return null;
  writer.set("tied-sets", "true");
  return new TiedSetWriter(ws);
}

function writeSynapse(
  ws: WorkingSet,
  writer: GraphWriter,
  synapse: Synapse,
  id: number,
  sets: TiedSetWriter | null,
): void {
  const { action, inputs, maintenance } = synapse;
  writer.open("synapse");
  writer.set("id", String(id));
  const priority = Math.max(action.resource?.priority ?? 0, action.priority);
  if (priority > 0) writer.set("priority", String(priority));
  sets?.markSynapse(writer, action);
  writer.open("action_set");
  writeAction(ws, writer, action, maintenance);
  writer.close();
  writer.open("inputs");
  for (const input of inputs) {
    writer.open("trigger");
    writeAction(ws, writer, input, null);
    writer.close();
  }
  writer.close();
  writer.close();
}
