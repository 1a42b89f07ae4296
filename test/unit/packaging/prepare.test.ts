import { expect, test } from "bun:test";
import { join } from "node:path";
import { toolShell } from "../../harness/tool-shell.ts";

const PREPARE = join(import.meta.dir, "../../../packaging/prepare");

test("from git, npm's link to the clone is gone before the clone gets its libraries", () => {
  const said = toolShell(
    `mkdir -p git-clone1 lib/node_modules; ln -s "$PWD/git-clone1" lib/node_modules/muster
    chmod +x npm; export PATH=$PWD:$PATH npm_config_global=true npm_config_global_prefix=$PWD
    cd git-clone1; sh '${PREPARE}'`,
    { npm: "#!/bin/sh\nstat -c %F ../lib/node_modules/muster; exit 1\n" },
  );
  expect(said).toBe("directory\n");
}, 300_000);
