/** Settings of DRBD, NFS and Redis on one node that cost data or a failover. */
import { say } from "../../foundations/messages/mod.ts";
import { replicatedRedis } from "./checks/parameters.ts";
import type { Primitive } from "./primitives.ts";
import { parametersOf } from "./relations.ts";
import type { Check, Found } from "./types.ts";

export interface StorageFacts {
  /** Those that may run on this node. */
  primitives: readonly Primitive[];
  /** These files, and the files in these folders, as far as they exist. */
  read(paths: string[]): { path: string; text: string }[];
}

const UNIT_FOLDERS = ["/etc/systemd/system", "/usr/lib/systemd/system"];

export const STORAGE_CHECKS: readonly Check<StorageFacts>[] = [
  {
    id: "drbd-no-fencing",
    title: "DRBD without a fencing policy and its handler, or a quorum of its own",
    basis: "observed",
    severity: "warning",
    find: (facts) =>
      drbdResources(facts)
        .filter(
          ({ option }) =>
            (option("quorum") ?? "off") === "off" &&
            !(option("fencing")?.startsWith("resource-") && option("fence-peer")),
        )
        .map(({ id }) => about(id, "drbd-no-fencing.text")),
  },
  {
    id: "drbd-old-handler",
    title: "a fence handler of DRBD that cannot read the nodes' states",
    basis: "observed",
    severity: "warning",
    find: (facts) =>
      drbdResources(facts)
        .filter(({ option }) => {
          const script = facts.read(option("fence-peer")?.match(/^\/\S+/) ?? [])[0]?.text ?? "";
          // A newer one compares the attribute with a number.
          return script.includes("$in_ccm") && !/^[^#\n]*in_ccm.*(\[0-9\]|\b0\b)/m.test(script);
        })
        .map(({ id }) => about(id, "drbd-old-handler.text")),
  },
  {
    id: "nfs-fsidd",
    title: "an NFS server whose `fsidd` keeps the shared folder busy",
    basis: "observed",
    severity: "warning",
    *find({ primitives, read }) {
      for (const primitive of primitives.filter(
        ({ agent }) => agent === "ocf:heartbeat:nfsserver",
      )) {
        const script = read(["/usr/lib/ocf/resource.d/heartbeat/nfsserver"])[0]?.text;
        const unit = read(
          UNIT_FOLDERS.flatMap((folder) => [
            `${folder}/fsidd.service`,
            `${folder}/fsidd.service.d`,
          ]),
        )
          .map(({ text }) => text)
          .join("\n");
        const isStopped =
          script?.includes("fsidd") !== false || /^(PartOf|BindsTo)\s*=.*nfs-/m.test(unit);
        if (!parametersOf(primitive)["nfs_shared_infodir"] || unit === "" || isStopped) continue;
        yield {
          ...about(primitive.id, "nfs-fsidd.text"),
          fix: "printf '[Unit]\\nPartOf=nfs-server.service\\n' | install -D -m 644 /dev/stdin /etc/systemd/system/fsidd.service.d/cluster.conf && systemctl daemon-reload",
        };
      }
    },
  },
  {
    id: "redis-stores-nothing",
    title: "a replicated Redis that stores nothing on its disk",
    basis: "observed",
    severity: "warning",
    find: (facts) =>
      redisStoring("nothing", facts).map((id) => about(id, "redis-stores-nothing.text")),
  },
  {
    id: "redis-stores-seldom",
    title: "a replicated Redis without `appendonly`",
    basis: "observed",
    severity: "notice",
    find: (facts) =>
      redisStoring("snapshots", facts).map((id) => about(id, "redis-stores-seldom.text")),
  },
];

function redisStoring(what: "nothing" | "snapshots", { primitives, read }: StorageFacts): string[] {
  return replicatedRedis(primitives).flatMap((each) => {
    const { config } = parametersOf(each);
    const [file] = read(config ? [config] : ["/etc/redis.conf", "/etc/redis/redis.conf"]);
    const text = file?.text.replace(
      /^[ \t]*include\s+["']?([^"'\s]+).*/gim,
      (line, path: string) => read([path])[0]?.text ?? line,
    );
    // A file that is included, but cannot be read, may have any setting.
    const isKnown = text !== undefined && lastSetting(text, "include") === undefined;
    if (!isKnown || lastSetting(text, "appendonly") === "yes") return [];
    return (lastSetting(text, "save") === "" ? "nothing" : "snapshots") === what ? each.id : [];
  });
}

function lastSetting(conf: string, name: string): string | undefined {
  const lines = [...conf.matchAll(new RegExp(`^[ \\t]*${name}[ \\t]+(.*)`, "gim"))];
  return lines
    .at(-1)?.[1]
    ?.replace(/["'\s]/g, "")
    .toLowerCase();
}

function about(
  id: string,
  code:
    | "drbd-no-fencing.text"
    | "drbd-old-handler.text"
    | "nfs-fsidd.text"
    | `redis-stores-${"nothing" | "seldom"}.text`,
): Found {
  return { subject: id, resources: [id], text: say(code, { id }) };
}

/** Those whose section is in the usual files. An option comes from that section, or else from `common`. */
function drbdResources({
  primitives,
  read,
}: StorageFacts): { id: string; option(name: string): string | undefined }[] {
  return primitives
    .filter(({ resource, wanted }) => wanted && resource.type === "drbd")
    .flatMap((primitive) => {
      const { drbdconf = "/etc/drbd.conf", drbd_resource: name = "" } = parametersOf(primitive);
      const files = read([drbdconf, "/etc/drbd.d"]).filter(({ path }) =>
        /\.(conf|res)$/.test(path),
      );
      const sections = files.flatMap(({ text }) =>
        text.replace(/#.*/g, "").split(/\b(?=resource\s+\S+\s*\{|common\s*\{)/),
      );
      const own = sections.find(
        (section) => /^resource\s+"?([^\s"{]+)/.exec(section)?.[1] === name,
      );
      if (own === undefined || /\b(template-file|include)\s/.test(own)) return [];
      const settings = [own, ...sections.filter((section) => section.startsWith("common"))].join(
        "\n",
      );
      return {
        id: primitive.id,
        option: (option: string) =>
          new RegExp(`[\\s{;]${option}\\s+"?([^";]+)`).exec(settings)?.[1]?.trim(),
      };
    });
}
