/** Asks the engine of this node. */
import { readFileSync } from "node:fs";
import type { CibCall, ClusterInfo, LocalFailure } from "../../engine/node/mod.ts";
import { ExitCode } from "../../foundations/base/mod.ts";
import { sanitizeId } from "../../foundations/cib/mod.ts";
import { optionValue, parseConf, sectionsNamed } from "../../foundations/corosync-conf/mod.ts";
import { Element, parseXml, printXml, xpathLiteral } from "../../foundations/xml/mod.ts";
import { type Cluster, Failure } from "../../resource-agents/postgresql/mod.ts";
import { callEngine } from "../clients/mod.ts";
import { Paths, textOrEmpty, underRoot } from "../os/mod.ts";

const RECORD_SET = "muster-postgresql";

function refusal({ message }: LocalFailure): Failure {
  return new Failure(`cannot reach the cluster: ${message}`);
}

type Ask = typeof callEngine;

async function callCib(ask: Ask, call: CibCall): Promise<string | null> {
  const answer = await ask("cib", { ...call, client: "postgresql" });
  if (answer.ok) return answer.value.output;
  if (answer.error.code === ExitCode.NOSUCH && call.operation !== "modify") return null;
  throw refusal(answer.error);
}

/** The elements of this name that the path selects. */
async function query(ask: Ask, xpath: string, name = "nvpair"): Promise<Element[]> {
  const call: CibCall = { operation: "query", xpath, noChildren: true };
  const found = parseXml((await callCib(ask, call)) ?? "<xpath-query/>");
  if (!found.ok) throw new Failure("cannot read the configuration of the cluster");
  return found.value.name === name ? [found.value] : found.value.elements(name);
}

function permanentPairs(ask: Ask, name: string, node: string | null): Promise<Element[]> {
  const which = node === null ? "" : `[@uname=${xpathLiteral(node)}]`;
  const sets = `/cib/configuration/nodes/node${which}/instance_attributes`;
  return query(ask, `${sets}/nvpair[@name=${xpathLiteral(name)}]`);
}

async function propertyPair(ask: Ask, name: string): Promise<Element | undefined> {
  const set = `/cib/configuration/crm_config/cluster_property_set[@id='${RECORD_SET}']`;
  return (await query(ask, `${set}/nvpair[@name=${xpathLiteral(name)}]`))[0];
}

async function knownNodes(ask: Ask): Promise<ClusterInfo["peers"]> {
  const info = await ask("info", {});
  if (!info.ok) throw refusal(info.error);
  return info.value.peers;
}

/** The simulator gives its own way to `ask` the engine. */
export function clusterOf(self: string, ask: Ask = callEngine): Cluster {
  return {
    async attributes(name) {
      const answer = await ask("attributeQuery", { name, allNodes: true });
      if (!answer.ok && answer.error.code !== ExitCode.NOSUCH) throw refusal(answer.error);
      const values = answer.ok ? answer.value.values : [];
      return new Map(values.flatMap(({ node, value }) => (value ? [[node, value] as const] : [])));
    },
    async setAttribute(name, node, value, { isPrivate, wait }) {
      const answer = await ask("attributeUpdate", {
        name,
        node,
        value: value || null,
        private: isPrivate,
        // The next comparison has to see this value.
        wait: wait ? "cluster" : "local",
      });
      if (!answer.ok) throw refusal(answer.error);
    },
    permanent: async (name, node) => (await permanentPairs(ask, name, node))[0]?.get("value") ?? "",
    async forgetPermanent(name, node) {
      for (const { id } of await permanentPairs(ask, name, node)) {
        const input = printXml(new Element("nvpair", { id, name }));
        await callCib(ask, { operation: "delete", scope: "nodes", input });
      }
    },
    property: async (name) => (await propertyPair(ask, name))?.get("value") ?? "",
    async saveProperty(name, value) {
      const old = await propertyPair(ask, name);
      if (old?.get("value") === value) return;
      const id = old?.id ?? sanitizeId(`${RECORD_SET}-${name}`);
      const pair = new Element("nvpair", { id, name, value });
      const input = printXml(new Element("cluster_property_set", { id: RECORD_SET }, [pair]));
      await callCib(ask, { operation: "modify", scope: "crm_config", input, allowCreate: true });
    },
    members: async () =>
      (await knownNodes(ask)).flatMap(({ name, member, engine }) =>
        member ? { name, hasEngine: engine } : [],
      ),
    async peers() {
      // The cluster expects a node to be down once it has been fenced or has left in order, and until it joins again.
      const down = await query(ask, "/cib/status/node_state[@expected='down']", "node_state");
      return (await knownNodes(ask))
        .filter(({ name }) => name !== self)
        .map(({ uuid, engine }) => ({
          isPresent: engine,
          isDown: down.some(({ id }) => id === uuid),
        }));
    },
    async lacksQuorum() {
      const info = await ask("info", {}, { timeoutMs: 1_000 });
      return info.ok && !info.value.quorate;
    },
    configuredNodes() {
      const conf = parseConf(textOrEmpty(underRoot(Paths.corosyncConf)));
      const lists = conf.ok ? sectionsNamed(conf.value, "nodelist") : [];
      return lists
        .flatMap((list) => sectionsNamed(list, "node"))
        .map((node) => ({
          name: optionValue(node, "name"),
          addresses: node.options.flatMap(({ name, value }) =>
            /^ring\d_addr$/.test(name) ? value : [],
          ),
        }));
    },
    key() {
      try {
        return readFileSync(underRoot(Paths.corosyncAuthkey));
      } catch {
        return null;
      }
    },
  };
}
