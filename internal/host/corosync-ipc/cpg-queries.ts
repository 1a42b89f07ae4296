/** The requests of libcpg that list groups and their members. */
import { byNodeAndPid, type GroupMember } from "../../ring/totem/mod.ts";
import { getGroupName, putGroupName } from "../../ring/wire/mod.ts";
import { ADDRESS_BYTES, addressesAt } from "./cpg-events.ts";
import { Cs, need, reply, status, u32 } from "./messages.ts";
import { codeOf, Handles, type RingAccess, type Session } from "./service.ts";

const Request = { members: 3, ownNode: 4, iterate: 5, next: 6, endIteration: 7 } as const;
const Iteration = { namesOnly: 1, oneGroup: 2 } as const;
/** The library has room for no more. */
const MOST_MEMBERS = 128;
const ADDRESSES_IN_REPLY = 384;

/** The group that a request names. */
export function groupOf(request: Buffer): string {
  need(request, 152);
  return getGroupName(request, 16);
}

export function queryHandlers(ring: RingAccess): Session["handlers"] {
  const iterations = new Handles<GroupMember[]>();
  const withMembers = async (answer: (all: GroupMember[]) => Buffer): Promise<Buffer> => {
    const groups = await ring.ask("groups", {});
    return groups.ok ? answer(groups.value.toSorted(byNodeAndPid)) : status(codeOf(groups));
  };
  return {
    [Request.ownNode]: () => reply(32, { 24: ring.nodeId }),
    [Request.members](request) {
      const group = groupOf(request);
      return withMembers((all) => {
        const members = all.filter((member) => member.group === group).slice(0, MOST_MEMBERS);
        const fields = { 24: members.length, ...addressesAt(32, members) };
        return reply(32 + ADDRESS_BYTES * ADDRESSES_IN_REPLY, fields);
      });
    },
    [Request.iterate](request) {
      const [group, kind] = [groupOf(request), u32(request, 152)];
      return withMembers((all) => iterations.add(iterationOver(all, kind, group)));
    },
    [Request.next](request) {
      const rest = iterations.get(request);
      const member = rest?.shift();
      if (member === undefined) return status(rest === undefined ? Cs.LIBRARY : Cs.NO_SECTIONS);
      const description = reply(168, { 160: member.nodeId, 164: member.pid });
      putGroupName(description, 24, member.group);
      return description;
    },
    [Request.endIteration]: (request) => iterations.remove(request),
  };
}

/** In Corosync's order: the groups backwards, and of each its first member, then the others backwards. */
function iterationOver(all: GroupMember[], kind: number, wanted: string): GroupMember[] {
  const groups = [...Map.groupBy(all, (member) => member.group)].reverse();
  return groups.flatMap(([group, members]) => {
    if (kind === Iteration.namesOnly) return [{ group, nodeId: 0, pid: 0 }];
    if (kind === Iteration.oneGroup && group !== wanted) return [];
    return [members[0]!, ...members.slice(1).reverse()];
  });
}
