import type { Noun, Route } from "../frame/route.ts";

const verbs = (): Promise<typeof import("../qdevice/verbs.ts")> => import("../qdevice/verbs.ts");

function service(verb: "start" | "stop" | "kill" | "enable" | "disable", about: string): Route {
  return {
    run: async () => (await verbs()).qdeviceService(verb),
    usage: [{ synopsis: `${verb} <model>`, about }],
  };
}

function netClient(verb: "setup" | "import-certificate" | "destroy"): Route {
  return { run: async () => (await import("../qdevice/certificates.ts")).netClient(verb) };
}

export const qdevice: Noun = {
  heading: "<command>",
  words: {
    status: {
      run: async () => (await verbs()).qdeviceStatus,
      usage: [
        {
          synopsis: "status <model> [--full] [<cluster>]",
          about: "Shows the arbitrator on this machine and the clusters that it serves.",
        },
      ],
    },
    setup: {
      run: async () => (await verbs()).qdeviceSetup,
      usage: [
        {
          synopsis: "setup model <model> [--enable] [--start]",
          about:
            "Makes this machine an arbitrator for clusters that it is not part of. The only model " +
            "is 'net'.",
        },
      ],
      complete: ["model"],
    },
    destroy: {
      run: async () => (await verbs()).qdeviceDestroy,
      usage: [
        {
          synopsis: "destroy <model>",
          about:
            "Stops the arbitrator and deletes its certificates. While clusters use it, this needs " +
            "--force.",
        },
      ],
    },
    start: service("start", "Starts the arbitrator."),
    stop: service("stop", "Stops the arbitrator. While clusters use it, this needs --force."),
    kill: service("kill", "Kills the arbitrator; systemd starts it again."),
    enable: service("enable", "Starts the arbitrator whenever the machine boots."),
    disable: service("disable", "Does not start the arbitrator when the machine boots."),
    "net-client": {
      hidden: true,
      words: {
        setup: netClient("setup"),
        "import-certificate": netClient("import-certificate"),
        destroy: netClient("destroy"),
      },
    },
  },
};
