/** In which order a guest node leaves the cluster. */
import { expect, test } from "bun:test";
import { ok } from "../../../internal/base/mod.ts";
import { parseXml } from "../../../internal/xml/mod.ts";
import { CIB, pcsInWorld } from "../../harness/pcs-world.ts";

const STOP = "request remote/manage_services";
const SUCCESS = { code: "success" };
const ANSWER = JSON.stringify({
  actions: { "pacemaker_remote disable": SUCCESS, "pacemaker_remote stop": SUCCESS },
  files: { "pacemaker authkey": { code: "deleted" } },
});

test.each([
  ["nq", "stop-orphan-resources", "true", ["the CIB", STOP]],
  ["nq", "stop-orphan-resources", "false", [STOP, "the CIB"]],
  ["rd-m-1", "is-managed", "false", [STOP, "the CIB"]],
])(
  "beside %s, with %s=%s, the first of %j empties the guest",
  async (beside, name, value, order) => {
    const pair = `<nvpair id="so" name="${name}" value="${value}"/>`;
    const cib = parseXml(CIB.replace(`<nvpair id="${beside}"`, `${pair}$&`));
    if (!cib.ok) throw new Error(cib.error.message);
    const guest = { destinations: [{ addr: "guest1", port: 2224 }], token: "t" };
    const { code, changes } = await pcsInWorld(
      "cluster node remove-guest guest1",
      false,
      (env) => ({
        ...env,
        cib: { ...env.cib, read: async () => ok(cib.value.clone()) },
        nodes: {
          ...env.nodes,
          known: async () => new Map([["guest1", guest]]),
          async call(host, path, form) {
            await env.nodes.call(host, path, form);
            return { ok: true, body: ANSWER };
          },
        },
      }),
    );
    expect([code, changes.filter((each) => order.includes(each))]).toEqual([0, order]);
    expect(changes.at(-1)).toBe("crm_node --force --remove guest1");
  },
);
