import { engineTargets } from "./engine.ts";
import { frameTargets } from "./frames.ts";
import { libraryTargets } from "./libraries.ts";
import type { Target } from "./mutator.ts";
import { packetTargets } from "./packets.ts";
import { pcsd } from "./pcsd.ts";
import { qdeviceTargets } from "./qdevice.ts";
import { remoteTargets } from "./remote.ts";
import { siteTargets } from "./site.ts";
import { textTargets } from "./texts.ts";

export const targets: Record<string, Target> = {
  ...packetTargets,
  ...frameTargets,
  ...textTargets,
  ...engineTargets,
  ...qdeviceTargets,
  ...libraryTargets,
  ...remoteTargets,
  ...siteTargets,
  pcsd,
};
