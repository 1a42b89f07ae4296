/** podman or docker on the lab's machines, with images made of the lab's own roots: no registry is asked. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { install, lab, must } from "../../harness/machines.ts";
import { MEMBER_PACKAGES } from "./cluster.ts";
import { AGENT, AGENT_PATH } from "./service.ts";
import { packStockTools, SHARED } from "./stock-tools.ts";

export const ENGINE = process.env["ENGINE"] === "docker" ? "docker" : "podman";
export const PACKAGES = `${MEMBER_PACKAGES} ${ENGINE === "docker" ? "docker.io docker-cli" : "podman crun netavark"}`;
export const IMAGE = "localhost/stock";

const UNUSED = [
  "var/cache",
  "var/lib/apt",
  "usr/share/[dlmr]*",
  "*/python3*",
  "*/ruby*",
  "*/perl/*",
];

/** The machines' own disks are overlays, which cannot carry another; nor have they cgroup controllers. */
export const PODMAN_SETTINGS = `
printf '[storage]\\ndriver="overlay"\\nrunroot="/run/containers/storage"\\ngraphroot="/lab/store-%s"\\n' $(hostname) >/etc/containers/storage.conf
printf '[storage.options]\\nadditionalimagestores=["/lab/images"]\\n' >>/etc/containers/storage.conf
printf '[containers]\\ncgroups="disabled"\\nkeyring=false\\npids_limit=0\\ndefault_sysctls=[]\\ndefault_ulimits=[]\\n' >/etc/containers/containers.conf
`;

const DOCKER_SETTINGS = `set -e
printf '{"data-root":"/lab/store-%s"}' $(hostname) >/etc/docker/daemon.json
systemctl restart docker
docker import /lab/image.tar ${IMAGE}
`;

export function installImage(nodes: string[]): void {
  const root = lab("rootfs", "remote").out.trim();
  const own = join(SHARED, "agent");
  mkdirSync(join(own, AGENT_PATH, ".."), { recursive: true });
  writeFileSync(join(own, AGENT_PATH), AGENT, { mode: 0o755 });
  const excluded = UNUSED.map((path) => `--exclude=${path}`);
  packStockTools("image.tar", [...excluded, "-C", root, ".", "-C", own, `.${AGENT_PATH}`]);
  const shared = "podman --root /lab/images --runroot /run/import --tmpdir /run/import";
  if (ENGINE === "podman") must("node1", `${shared} import /lab/image.tar ${IMAGE}`);
  for (const node of nodes) must(node, ENGINE === "podman" ? PODMAN_SETTINGS : DOCKER_SETTINGS);
  install(nodes, AGENT_PATH, AGENT);
}
