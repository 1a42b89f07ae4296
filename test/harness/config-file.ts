/** A CIB in memory, for export and apply. Its agents are the real built-in ones and those given. */

import { dirname, join } from "node:path";
import {
  applyPlan,
  exportCluster,
  messageText,
  planFile,
  planText,
} from "../../internal/administration/config-file/mod.ts";
import type { PcsEnvironment, ToolResult } from "../../internal/administration/pcs/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/environment.ts";
import { runToolAgainst } from "../../internal/command-support/pcs/tools.ts";
import { err, ok } from "../../internal/foundations/base/mod.ts";
import {
  applyCibRequest,
  diffCib,
  loosenVersion,
  validateCib,
} from "../../internal/foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../internal/foundations/xml/mod.ts";
import { fakeRunner } from "./runner.ts";

export const EMPTY_CIB = `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-4.0"
  crm_feature_set="3.20.0" have-quorum="1"><configuration><crm_config/><nodes><node id="1" uname="node1"/>
  <node id="2" uname="node2"/></nodes><resources/><constraints/></configuration><status/></cib>`;

/** The real one is a part of the executable, which these tests do without. */
const FENCE_SANDBOX = {
  "stonith:fence_sandbox":
    '<resource-agent name="fence_sandbox"><parameters/><actions/></resource-agent>',
};

let propertyList: Promise<ToolResult> | undefined;

const answers = new Map<string, Promise<unknown>>();

function cached<T>(name: string, ask: (name: string) => Promise<T>): Promise<T> {
  if (!answers.has(name)) answers.set(name, ask(name));
  return answers.get(name) as Promise<T>;
}

export const NO_WAIT = { waitS: null, liftBans: [] };

export const NO_CLOCK = fakeRunner(
  () => 0,
  () => {},
);

export interface Choices {
  prune?: boolean;
  force?: boolean;
  dropFencing?: boolean;
  liftBans?: string[];
  variables?: Record<string, string>;
  files?: Record<string, string>;
}

export class MemoryCluster {
  cib: Element;
  readonly env: PcsEnvironment;

  constructor(cib: Element | string = EMPTY_CIB, agents: Record<string, string> = FENCE_SANDBOX) {
    const parsed = typeof cib === "string" ? parseXml(cib) : ok(cib);
    if (!parsed.ok) throw new Error(parsed.error.message);
    this.cib = parsed.value;
    const real = makeEnvironment();
    this.env = {
      ...real,
      caller: () => null,
      tool: (argv) => (propertyList ??= runToolAgainst(async () => null, argv, "")),
      agents: {
        ...real.agents,
        metadata: async (name) =>
          name in agents ? ok(agents[name]!) : cached(name, real.agents.metadata),
        types: (place) => cached(place, real.agents.types),
        validate: async () => ({ code: 0, output: "" }),
      },
      cib: {
        live: true,
        standIn: true,
        read: async () => ok(this.cib.clone()),
        upgrade: async () => err("not in this test"),
        write: async (before, after, options) => {
          const input = diffCib(before, after)!;
          loosenVersion(input, options?.onlyIfUnchanged);
          const applied = applyCibRequest(this.cib, { operation: "apply_patch", input });
          if (!applied.ok) return err(applied.error.message);
          const fault = validateCib(applied.value.cib);
          if (fault !== null) return err(fault.message);
          this.cib = applied.value.cib.clone();
          return ok(null);
        },
      },
    };
  }

  get xml(): string {
    return printXml(this.cib.first("configuration")!);
  }

  async export(withState = false, isShort = false) {
    const exported = await exportCluster(this.env, withState, isShort);
    if (!exported.ok) throw new Error(exported.error.join("\n"));
    return exported.value;
  }

  /** Throws the errors as the command prints them. */
  async plan(
    text: string | Record<string, string>,
    { prune = false, force = false, variables, files }: Choices = {},
  ) {
    const texts = Object.entries(typeof text === "string" ? { f: text } : text).map(
      ([name, text]) => ({ name, text }),
    );
    const planned = await planFile(this.env, texts, {
      prune,
      force,
      agentValidation: false,
      source: {
        variable: (name) => variables?.[name] ?? null,
        file(name, beside) {
          const found = files?.[join(dirname(beside), name)];
          return found === undefined ? err("No such file") : ok(found);
        },
      },
    });
    if (!planned.ok)
      throw new Error(planned.error.map((each) => messageText("f", each)).join("\n"));
    return { ...planned.value, text: planText(planned.value.plan) };
  }

  async apply(text: string | Record<string, string>, choices: Choices = {}) {
    const planned = await this.plan(text, choices);
    const { failure } = await applyPlan(
      this.env,
      planned,
      {
        ...NO_WAIT,
        dropFencing: choices.dropFencing === true,
        liftBans: choices.liftBans ?? [],
      },
      NO_CLOCK,
    );
    if (failure !== null) throw new Error(`${failure.cause} ${failure.next}`);
    return planned;
  }
}
