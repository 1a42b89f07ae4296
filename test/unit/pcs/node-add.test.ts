import { expect, test } from "bun:test";
import { ok } from "../../../internal/base/mod.ts";
import { pcsInWorld } from "../../harness/pcs-world.ts";

test("a new node gets pcsd's permissions", async () => {
  const sent: object[] = [];
  await pcsInWorld(
    "cluster node add node3 addr=192.0.2.3 addr=198.51.100.3 --force",
    false,
    (env) => ({
      ...env,
      systemFile: async (path) =>
        path.endsWith("/pcs_settings.conf") ? ok("{}") : env.systemFile(path),
      nodes: {
        ...env.nodes,
        call(host, path, form) {
          if (path === "remote/put_file") sent.push(JSON.parse(form!["data_json"]!));
          return env.nodes.call(host, path, form);
        },
      },
    }),
  );
  expect(sent).toMatchObject([{ "pcs_settings.conf": { type: "pcs_settings_conf", data: "{}" } }]);
});
