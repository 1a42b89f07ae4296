/** Requests that only Pacemaker's programs make, put to a simulated cluster through the proxy. */
import { expect, test } from "bun:test";
import { tag } from "../../../../internal/engine/node/remote/lrmd/xml.ts";
import type { FromRemote } from "../../../../internal/engine/node/remote/messages.ts";
import { ProxyServer } from "../../../../internal/engine/node/remote/proxy/server.ts";
import { CibOption, IpcFlag } from "../../../../internal/engine/node/remote/proxy/words.ts";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";

class StockTool {
  readonly cluster = new GuardedCluster();
  readonly #heard: string[] = [];
  /** The proxy's ids by the cluster's. */
  readonly #ids = new Map<number, number>();
  readonly #proxy = new ProxyServer(
    { write() {}, drop() {}, deliver: (message) => this.#pass(message) },
    (_, inner) => this.#heard.push(inner),
  );

  constructor(lrmd_ipc_server: string) {
    this.#proxy.take({ kind: "new", lrmd_ipc_session: "s", lrmd_ipc_server }, new Element("n"));
  }

  #pass(message: FromRemote): void {
    if (!("user" in message)) return;
    const id =
      message.kind === "watch"
        ? this.cluster.send(message.user, "watch", message.what)
        : this.cluster.send(message.user, message.command, message.body);
    this.#ids.set(id, message.id);
  }

  say(request: string, lrmd_ipc_user = "root"): this {
    const xml = parseXml(tag("n", {}, tag("lrmd_ipc_msg", {}, request)));
    if (!xml.ok) throw new Error(xml.error.message);
    const client = { lrmd_ipc_session: "s", lrmd_ipc_user, lrmd_ipc_client: "" };
    const message = { lrmd_ipc_msg_id: 1, lrmd_ipc_msg_flags: IpcFlag.response };
    this.#proxy.take({ kind: "request", ...client, ...message }, xml.value);
    return this;
  }

  /** All that comes within some seconds. */
  hear(): string {
    for (let round = 0; round < 10; round++) {
      this.cluster.run(300);
      for (const effect of this.cluster.effects.splice(0)) {
        const id = this.#ids.get("id" in effect ? Number(effect.id) : 0) ?? 0;
        if (effect.type === "answer") this.#proxy.tell({ ...effect, kind: "answer", id });
        if (effect.type === "watch-line") this.#proxy.tell({ ...effect, kind: "watch-line", id });
      }
    }
    return this.#heard.splice(0).join("");
  }

  /** The nodes that these tests add, in the other member's CIB. */
  added(): string[] {
    return this.cluster.copies()[1]!.match(/(?<=<node id=")new\d/g) ?? [];
  }
}

function command(cib_op: string, data: string, more = {}): string {
  return tag("cib_command", { cib_op, ...more }, tag("cib_calldata", {}, data));
}

const node = (id: string): string => tag("node", { id, uname: id, type: "remote" });
const create = (xml: string, cib_callopt = 0): string =>
  command("cib_create", xml, { cib_section: "nodes", cib_callopt });
const transaction = (...steps: string[]): string =>
  command("cib_commit_transact", tag("cib_transaction", {}, steps.join("")));

test("a transaction is made whole, also when another change comes between", () => {
  const tool = new StockTool("cib_rw").say(transaction(create(node("new1")), create(node("new2"))));
  tool.cluster.send("root", "cib", { operation: "create", scope: "nodes", input: node("new0") });
  expect(tool.hear()).toContain('cib_rc="0"');
  expect(tool.added()).toEqual(["new0", "new1", "new2"]);
});

test.each([
  ["a step that fails", create(node("new1")), "root", -17],
  ["an invalid result", create("<odd/>"), "root", -203],
  ["a step that is no change", command("cib_query", ""), "root", -95],
  ["too many steps", command("cib_bump", "").repeat(Limits.transactionSteps), "root", -95],
  [
    "too much work",
    create("<a>".repeat(400) + "<a/>".repeat(30_000) + "</a>".repeat(400)),
    "reader",
    -7,
  ],
  ["a user who only reads", "", "reader", -13],
])("a transaction with %s changes nothing", (_, step, user, rc) => {
  const tool = new StockTool("cib_rw").say(transaction(create(node("new1")), step), user);
  expect(tool.hear()).toContain(`cib_rc="${rc}"`);
  expect(tool.added()).toEqual([]);
});

test("a dry run changes nothing", () => {
  const tool = new StockTool("cib_rw");
  tool.say(transaction(create(node("new1"), CibOption.dryRun))).hear();
  expect(tool.added()).toEqual([]);
});

test("changes of the CIB are told until the tool calls that off", () => {
  const tool = new StockTool("cib_rw");
  const toldOfChange = (cib_notify_activate: number): boolean => {
    tool.say(
      command("cib_notify", "", { cib_notify_type: "cib_diff_notify", cib_notify_activate }),
    );
    return tool.say(command("cib_bump", "")).hear().includes("<diff");
  };
  expect([1, 0, 1].map(toldOfChange)).toEqual([true, false, true]);
});

test("each fencing that ends is told once", () => {
  const tool = new StockTool("stonith-ng");
  tool.cluster.ask("root", "fenceConfirm", { node: "before" });
  tool.say(tag("n", { st_op: "st_notify", st_notify_activate: "st_notify_fence" }));
  for (const name of ["a", "b"]) tool.cluster.ask("root", "fenceConfirm", { node: name });
  expect(tool.hear().match(/(?<=<st_notify_fence st_target=")\w+/g)).toEqual(["a", "b"]);
});

test("a daemon gets the schemas that it lacks, up to that of the CIB", () => {
  const tool = new StockTool("cib_ro");
  const filesAfter = (version: string) =>
    tool
      .say(command("cib_schemas", tag("schema", { version })))
      .hear()
      .match(/[\w.-]+\.rng/g);
  expect(filesAfter("pacemaker-3.9")).toEqual(["pacemaker-3.10.rng", "pacemaker-4.0.rng"]);
  expect(["pacemaker-4.0", "pacemaker-4.7"].map(filesAfter)).toEqual([null, null]);
});

test("the news of a fencing that no device could do says so", () => {
  const tool = new StockTool("stonith-ng");
  tool.say(tag("n", { st_op: "st_notify", st_notify_activate: "st_notify_fence" }));
  tool.cluster.ask("root", "fence", { node: "nobody", action: "off" });
  expect(tool.hear()).toContain('op-status="10"');
});

test.each([
  ["st_fence_history", {}, "root", 0],
  ["st_fence", { st_target: "nobody", st_device_action: "off" }, "root", -19],
  ["st_fence", { st_target: "node2", st_device_action: "off" }, "reader", -13],
  ["st_device_register", {}, "root", -95],
])("a tool of Pacemaker 2.1.2 learns how %s of %j by %s went", (st_op, data, user, rc) => {
  const request = tag("n", { st_op }, tag("st_calldata", {}, tag("data", data)));
  expect(new StockTool("stonith-ng").say(request, user).hear()).toContain(`st_rc="${rc}"`);
});
