import type { Effects } from "./effects.ts";
import type { Changes } from "./group/changes.ts";
import type { Group } from "./group/group.ts";
import type { Leadership } from "./leadership.ts";
import type { Leaving } from "./leaving.ts";
import type { Membership } from "./membership.ts";
import type { NodeNames } from "./names.ts";
import type { Rooms } from "./rooms/rooms.ts";
import type { ClusterInfo } from "./tools/local.ts";
import type { Requests } from "./tools/requests.ts";
import type { Watchers } from "./tools/watchers.ts";
import type { NodeOptions } from "./types.ts";
import type { Watchdog } from "./watchdog.ts";

/** What a node is put together from: its parts find each other here. */
export interface Parts {
  readonly options: NodeOptions;
  readonly names: NodeNames;
  readonly group: Group;
  readonly rooms: Rooms;
  readonly requests: Requests;
  readonly watchers: Watchers;
  readonly watchdog: Watchdog | null;
  readonly effects: Effects;
  readonly membership: Membership;
  readonly leadership: Leadership;
  readonly leaving: Leaving;
  readonly changes: Changes;
  /** The wall clock at this step. */
  nowMs(): number;
  info(): ClusterInfo;
}
