import type { Noun, Route, Verb } from "../frame/route.ts";

const setup = () => import("../booth/setup.ts");
const live = () => import("../booth/live.ts");
const daemon = () => import("../booth/daemon.ts");
const transfer = () => import("../booth/transfer.ts");
const cib = () => import("../booth/cib.ts");

function verb(run: () => Promise<Verb>, synopsis: string, about: string): Route {
  return { run, usage: [{ synopsis: `${synopsis} [--name <name>]`, about }] };
}

function service(action: "enable" | "disable" | "start" | "stop", about: string): Route {
  return verb(async () => (await daemon()).serviceVerb(action), action, about);
}

function ticketOperation(word: "grant" | "revoke", about: string): Route {
  const run = async (): Promise<Verb> => (await daemon()).ticketVerb(word);
  return verb(run, `ticket ${word} <ticket> [<site address>]`, about);
}

const ticketRemove: Route = { run: async () => (await setup()).ticketRemove };
const remove: Route = { run: async () => (await cib()).boothRemove };

export const booth: Noun = {
  heading: "<command>",
  words: {
    setup: {
      complete: ["sites"],
      run: async () => (await setup()).boothSetup,
      usage: [
        {
          synopsis:
            "setup sites <address> <address> [<address>...] [arbitrators <address>...] " +
            "[--booth-conf <file> --booth-key <file>] [--force]",
          about: "Writes the configuration of a booth and its key.",
        },
      ],
    },
    destroy: verb(
      async () => (await import("../booth/destroy.ts")).boothDestroy,
      "destroy [--force]",
      "Removes the configuration and the key of a booth from this machine.",
    ),
    config: {
      run: async () => (await setup()).boothConfig,
      usage: [{ synopsis: "config [<node>]", about: "Shows the configuration of a booth." }],
    },
    ticket: {
      words: {
        add: {
          run: async () => (await setup()).ticketAdd,
          usage: [
            {
              synopsis: "ticket add <ticket> [<name>=<value>...] [--force]",
              about: "Adds a ticket to the configuration.",
            },
          ],
        },
        delete: {
          ...ticketRemove,
          usage: [
            {
              synopsis: "ticket delete | remove <ticket>",
              about: "Removes a ticket from the configuration.",
            },
          ],
        },
        remove: ticketRemove,
        cleanup: {
          run: async () => (await live()).ticketCleanup,
          usage: [
            {
              synopsis: "ticket cleanup [<ticket>]",
              about: "Removes a ticket, or all that are not configured any more, from the CIB.",
            },
          ],
        },
        grant: ticketOperation("grant", "Grants a ticket to a site."),
        revoke: ticketOperation("revoke", "Revokes a ticket from a site."),
        standby: {
          run: async () => (await live()).ticketStandby,
          usage: [{ synopsis: "ticket standby <ticket>", about: "Puts a ticket to standby." }],
        },
        unstandby: {
          run: async () => (await live()).ticketUnstandby,
          usage: [{ synopsis: "ticket unstandby <ticket>", about: "Makes a ticket active again." }],
        },
      },
    },
    create: {
      complete: ["ip"],
      run: async () => (await cib()).boothCreate,
      usage: [
        {
          synopsis: "create ip <address>",
          about: "Creates cluster resources that run booth at its own IP address.",
        },
      ],
    },
    delete: {
      ...remove,
      usage: [
        {
          synopsis: "delete | remove [--no-stop]",
          about: "Removes the cluster resources that run booth.",
        },
      ],
    },
    remove,
    restart: verb(
      async () => (await daemon()).boothRestart,
      "restart",
      "Restarts the booth that the cluster runs.",
    ),
    sync: verb(
      async () => (await transfer()).boothSync,
      "sync [--skip-offline]",
      "Sends the configuration and the key to all nodes of this cluster.",
    ),
    pull: verb(
      async () => (await transfer()).boothPull,
      "pull <node>",
      "Fetches the configuration and the key from a node of another site.",
    ),
    enable: service("enable", "On an arbitrator: starts booth at boot."),
    disable: service("disable", "On an arbitrator: does not start booth at boot."),
    start: service("start", "On an arbitrator: starts the booth."),
    stop: service("stop", "On an arbitrator: stops the booth."),
    status: verb(
      async () => (await daemon()).boothStatus,
      "status",
      "Shows the tickets, the peers and the daemon of this machine.",
    ),
  },
};
