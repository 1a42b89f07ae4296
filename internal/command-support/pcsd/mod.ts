/** The server of pcsd, which a sandbox's page uses too. */
export { HttpServer } from "./http-server.ts";
export { listen, listenForScrapes, listenLocally, listenOnNetwork } from "./listeners.ts";
export { readSettings } from "./settings.ts";
export { FOLDER, follow, makeWorld, run } from "./world.ts";
