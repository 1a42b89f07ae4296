/** `pcs quorum device` on a running pair: the order of its steps, and that a failure changes nothing. */
import { expect, test } from "bun:test";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { COROSYNC, COROSYNC_DEVICE, pcsInWorld, votesText } from "../../../harness/pcs-world.ts";

const ADD = "quorum device add model net host=node3 algorithm=ffsplit";
const VOTING = `${votesText(true, 2, 1, 2).replace("votes: 2", "votes: 3").replaceAll("NR", "A,V,NMW")}         0          1            Qdevice\n`;

/** `fails`: the request that a node refuses. `votes`: what the ring says. `sbd`: SBD's settings. `told`: what other tools print. */
async function run(
  line: string,
  { conf = COROSYNC, fails = "", votes = VOTING, sbd = "", running = true, told = "" } = {},
) {
  const requests: string[] = [];
  let file = conf;
  const result = await pcsInWorld(line, false, (env) => ({
    ...env,
    corosyncConf: { ...env.corosyncConf, live: true, read: async () => ok(file) },
    systemFile: async (path) => (path.endsWith("/sbd") ? ok(sbd) : env.systemFile(path)),
    service: async (name) => ({
      ...(await env.service(name)),
      known: true,
      enabled: true,
      running,
    }),
    tool: async ([name]) => ({
      code: 0,
      stdout: name === "corosync-quorumtool" ? votes : told,
      stderr: "",
    }),
    nodes: {
      ...env.nodes,
      async call(_host, path, form) {
        const request = path.replace(/^remote\/(qdevice_(net_)?(client_)?)?/, "");
        if (request === fails) return { ok: false, layer: "refused", message: "it went wrong" };
        if (!/^(get_|check_auth|check_host)/.test(request) && requests.at(-1) !== request)
          requests.push(request);
        if (request === "set_corosync_conf") file = form!["corosync_conf"]!;
        const bodies: Record<string, string> = {
          get_quorum_info: votes,
          check_host: JSON.stringify({ services: { corosync: { running } } }),
          reload_corosync_conf: '{"code":"reloaded"}',
        };
        return { ok: true, body: bodies[request] ?? "" };
      },
    },
  }));
  return { ...result, requests: requests.join(" "), file };
}

test("the daemons run before the file changes, and stop after it has changed back", async () => {
  const added = await run(ADD);
  expect(added.code).toBe(0);
  expect(added.requests).toEndWith(
    "import_certificate check enable start set_corosync_conf reload_corosync_conf",
  );
  const removed = await run("quorum device remove", { conf: added.file });
  expect(removed.requests).toBe("set_corosync_conf reload_corosync_conf disable stop destroy");
  expect(removed.file).toContain("two_node: 1");
});

test.each(["get_ca_certificate", "sign_node_certificate", "import_certificate", "check", "start"])(
  "when %s fails, no node gets a new file",
  async (fails) => {
    const { code, stderr, requests } = await run(ADD, { fails });
    expect([code, stderr]).toEqual([1, expect.stringContaining("it went wrong")]);
    expect(requests).not.toContain("set_corosync_conf");
  },
);

test.each([
  [ADD, COROSYNC, "disable stop destroy"],
  ["quorum device update model algorithm=lms", COROSYNC_DEVICE, "reload_corosync_conf"],
])("%s is taken back when the device does not vote", async (line, conf, last) => {
  const { code, stderr, file, requests } = await run(line, {
    conf,
    votes: votesText(true, 2, 1, 2),
  });
  expect([code, file.trim()]).toEqual([1, conf.trim()]);
  expect(stderr).toContain("does not vote on 'node1', 'node2'");
  expect(stderr).not.toContain("changes remain");
  expect(requests).toEndWith(last);
});

test("quorum status says what the cluster would survive, and warns of a missing vote", async () => {
  const well = await run("quorum status", { conf: COROSYNC_DEVICE });
  expect([well.stdout, well.stderr]).toEqual([expect.stringContaining("but not of both"), ""]);
  const votes = VOTING.replace("A,V,NMW node2", "A,NV,NMW node2");
  const ill = await run("quorum status", { conf: COROSYNC_DEVICE, votes });
  expect(ill.stdout).toContain("may not survive the loss of a node");
  expect(ill.stderr).toContain("does not vote on 'node2'");
});

test("under SBD without disks, a tie breaker takes the place of the device", async () => {
  const pair = { conf: COROSYNC_DEVICE, sbd: "SBD_WATCHDOG_DEV=/dev/watchdog\n" };
  const refused = await run("quorum device remove", pair);
  expect([refused.code, refused.requests]).toEqual([1, ""]);
  expect(refused.stderr).toContain("stop the cluster");
  const { code, file } = await run("quorum device remove", { ...pair, running: false });
  expect([code, file]).toEqual([0, expect.stringContaining("auto_tie_breaker: 1")]);
  expect(file).not.toContain("two_node");
});

test.each([
  ["cluster stop", "node2", true],
  ["cluster stop node1", "node2", true],
  ["cluster stop", "node1", false],
  ["cluster stop node1", "node1", false],
])("%s on node1, while %s lacks the vote, is refused: %p", async (line, lacking, refused) => {
  const votes = VOTING.replace(`A,V,NMW ${lacking}`, `A,NV,NMW ${lacking}`)
    .replace("node1", "node1 (local)")
    .replace("votes: 2", lacking === "node1" ? "votes: 2" : "votes: 3")
    .replace("1            Qdevice", lacking === "node1" ? "0            Qdevice (votes 1)" : "$&");
  const { stderr } = await run(line, { conf: COROSYNC_DEVICE, votes });
  expect(stderr.includes("loss of the quorum")).toBe(refused);
});

test.each(["quorum status", "quorum device update heuristics mode=on exec_ping=/bin/pnig"])(
  "%s warns if the heuristics fail, although all nodes have the vote",
  async (line) => {
    const warns = async (result: string) => {
      const told = `Heuristics result:\t${result} (regular: Undefined, membership: Fail)\n`;
      const { code, stderr } = await run(line, { conf: COROSYNC_DEVICE, told });
      return [code, stderr.includes("Warning: The heuristics fail on this node")];
    };
    expect(await warns("Fail")).toEqual([0, true]);
    expect(await warns("Pass")).toEqual([0, false]);
  },
);

test.each([
  ["update algorithm=lms", COROSYNC_DEVICE, ["'model algorithm=...'"]],
  ["update timeout=9000 mode=on", COROSYNC_DEVICE, ["'heuristics mode=...'"]],
  ["update exec_ls=/bin/ls", COROSYNC_DEVICE, ["'heuristics exec_ls=...'"]],
  ["update colour=red", COROSYNC_DEVICE, []],
  ["add host=node3 model net algorithm=lms", COROSYNC, ["'model net host=...'"]],
])("quorum device %s is refused, and says where an option belongs", async (words, conf, hints) => {
  const { code, stderr } = await run(`quorum device ${words}`, { conf });
  expect(code).toBe(1);
  expect([...stderr.matchAll(/^Hint: .* as in (.*)$/gm)].map(([, hint]) => hint)).toEqual(hints);
});

test("the status of a cluster that is not connected has a warning, and ends with 0 as in pcs", async () => {
  const unknown = await run("qdevice status net nosuch");
  expect([unknown.code, unknown.stderr]).toEqual([
    0,
    expect.stringContaining("No cluster 'nosuch'"),
  ]);
  expect((await run("qdevice status net pair", { told: 'Cluster "pair":\n' })).stderr).toBe("");
});
