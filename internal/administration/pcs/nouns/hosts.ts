import type { Noun } from "../frame/route.ts";

const hosts = () => import("../nodes/host.ts");
const pcsdVerbs = () => import("../pcsd/verbs.ts");

export const host: Noun = {
  heading: "<command>",
  words: {
    auth: {
      run: async () => (await hosts()).hostAuth,
      usage: [
        {
          synopsis:
            "auth (<host> [addr=<address>[:<port>]])... ([-u <user>] [-p <password>] | --token <file>)",
          about:
            "Logs in to the pcsd of hosts, so that pcs may reach them from every node of this cluster. With --token, the hosts must have run 'pcs pcsd accept_token' with the same file.",
        },
      ],
    },
    deauth: {
      run: async () => (await hosts()).hostDeauth,
      usage: [
        {
          synopsis: "deauth [<host>]...",
          about:
            "Removes the tokens of these hosts, or of all if none is named, on every node of this cluster.",
        },
      ],
    },
  },
};

export const client: Noun = {
  heading: "<command>",
  words: {
    "local-auth": {
      run: async () => (await import("../nodes/keys.ts")).localAuth,
      usage: [
        {
          synopsis: "local-auth [<port>] [-u <user>] [-p <password>]",
          about: "Logs in to pcsd here.",
        },
      ],
    },
  },
};

export const pcsd: Noun = {
  words: {
    accept_token: {
      hidden: true,
      run: async () => (await import("../nodes/tokens.ts")).acceptToken,
      usage: [
        {
          synopsis: "accept_token <file>",
          about: "Gives all rights on this machine's pcsd to whoever has the file.",
        },
      ],
    },
    certkey: {
      run: async () => (await pcsdVerbs()).certkey,
      usage: [{ synopsis: "certkey <certificate> <key>", about: "Gives pcsd a certificate." }],
    },
    deauth: {
      run: async () => (await import("../nodes/keys.ts")).pcsdDeauth,
      usage: [
        {
          synopsis: "deauth [<token>]...",
          about: "Revokes these tokens, or all if none is named.",
        },
      ],
    },
    status: {
      run: async () => (await pcsdVerbs()).pcsdStatus,
      usage: [{ synopsis: "status [<node>]...", about: "Shows whether pcsd answers on nodes." }],
    },
    "sync-certificates": {
      run: async () => (await pcsdVerbs()).syncCertificates,
      usage: [{ synopsis: "sync-certificates", about: "Sends the certificate to all nodes." }],
    },
  },
};

export const dr: Noun = {
  heading: "<command>",
  words: {
    config: {
      run: async () => (await import("../dr/config.ts")).drConfig,
      usage: [{ synopsis: "config", about: "Shows the sites of disaster recovery." }],
    },
    status: {
      run: async () => (await import("../dr/sites.ts")).drStatus,
      usage: [{ synopsis: "status [--full] [--hide-inactive]", about: "Shows both sites." }],
    },
    "set-recovery-site": {
      run: async () => (await import("../dr/sites.ts")).setRecoverySite,
      usage: [{ synopsis: "set-recovery-site <node>", about: "Names a node of the other site." }],
    },
    destroy: {
      run: async () => (await import("../dr/sites.ts")).drDestroy,
      usage: [
        {
          synopsis: "destroy [--skip-offline]",
          about: "Removes the disaster recovery configuration from all nodes of both sites.",
        },
      ],
    },
  },
};
