import { z } from "zod";
import type { Element } from "../../../../foundations/xml/mod.ts";
import type { Description } from "../../message-schema.ts";
import type { LocalAnswer, LocalCommand, WatchCall, WatchLine } from "../../tools/local.ts";
import { tag } from "../lrmd/xml.ts";

/** One of Pacemaker's tools on a remote node, with the request that it has made. */
export interface Tool {
  request: Element;
  session: string;
  /** A request of the local socket in the tool's name: checked there, and held to its right. */
  ask<K extends LocalCommand>(command: K, body: object, then: (got: LocalAnswer<K>) => void): void;
  /** One for each session and topic. Gives the lines after the first, each with the one before it. */
  watch(topic: string, what: WatchCall, onLine: (line: WatchLine, last: WatchLine) => void): void;
  unwatch(topic: string): void;
  reply(xml: string): void;
  /** Only a tool that waits gets it. */
  acknowledge(xml: string): void;
  event(xml: string): void;
  hangUp(): void;
}

/** `tool`: it becomes requests of the local socket. `member`: it tells and changes nothing. */
export interface Served extends Description<"tool" | "member"> {
  serve(tool: Tool, fields: unknown): void;
}

/** Stands in for one of Pacemaker's daemons. */
export interface Service {
  /** The attribute that names a request, and the element around its data. */
  kindIn: string;
  dataIn?: string;
  requests: Served[];
  /** The request is unknown or malformed. */
  refuse(tool: Tool): void;
}

export function served<Shape extends z.ZodRawShape>(
  name: string,
  about: string,
  fields: Shape,
  serve: (tool: Tool, fields: z.output<z.ZodObject<Shape>>) => void,
): Served {
  return { name, right: "tool", about, schema: z.object(fields), serve };
}

/** A request that the cluster need not hear of. */
export function formality(name: string, about: string, serve: (tool: Tool) => void): Served {
  return { ...served(name, about, {}, serve), right: "member" };
}

/** `crm_node --remove` tells each daemon. Our engine acts on its word to the attribute manager. */
export const FORGET_NODE = formality("rm_node_cache", "A node is being removed", (tool) =>
  tool.acknowledge(tag("ack")),
);
