/** The members of process groups, and their changes. */

export interface GroupMember {
  nodeId: number;
  pid: number;
  /** The name's bytes, one character for each. It may end in a zero. */
  group: string;
}

export interface GroupChange {
  group: string;
  members: GroupMember[];
  joined: (GroupMember & { reason: number })[];
  left: (GroupMember & { reason: number })[];
}

export function sameMember(a: GroupMember, b: GroupMember): boolean {
  return a.nodeId === b.nodeId && a.pid === b.pid && a.group === b.group;
}

/** The order of a list of members. */
export function byNodeAndPid(a: GroupMember, b: GroupMember): number {
  return a.nodeId - b.nodeId || a.pid - b.pid;
}
