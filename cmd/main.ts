/** The executable's entry. It imports little, since a query that the engine answers needs nothing else. */
import { askWarmTool } from "./warm-client.ts";

const { argv0 } = process;
const words = process.argv.slice(2);

process.exit(
  (await askWarmTool(argv0.slice(argv0.lastIndexOf("/") + 1), words)) ??
    (await (await import("./dispatch.ts")).dispatch(argv0, words)),
);
