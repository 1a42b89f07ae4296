import {
  brokenLinks,
  metric,
  type Ring,
  type Sample,
} from "../../../internal/reports/status/mod.ts";

const PREFIX = "ha_cluster_corosync";

/** ha_cluster_exporter's `corosync` metrics, and ours of the ring. */
export function ringMetrics(ring: Ring): string {
  const { votes, timing } = ring;
  const faulty = new Set(brokenLinks(ring).map(({ link }) => link));
  const members = ring.members.map(
    (member): Sample => [
      { node_id: member.nodeId, node: member.name, local: member.nodeId === ring.nodeId },
      member.votes,
    ],
  );
  const links = ring.links.map(
    ({ link, address }): Sample => [
      { ring_id: ring.id, node_id: ring.nodeId, number: link, address },
      !faulty.has(link),
    ],
  );
  const peers = ring.links.flatMap(({ link, peers }) =>
    peers.map(({ node, connected }): Sample => [{ link, node }, connected]),
  );
  return [
    metric(`${PREFIX}_quorate`, "1 with quorum", [[{}, ring.quorate]]),
    metric(`${PREFIX}_quorum_votes`, "Votes expected, present and needed", [
      [{ type: "expected_votes" }, votes.expected],
      [{ type: "highest_expected" }, votes.highestExpected],
      [{ type: "total_votes" }, votes.total],
      [{ type: "quorum" }, votes.needed],
    ]),
    metric(`${PREFIX}_member_votes`, "Votes of each member", members),
    metric(`${PREFIX}_rings`, "1 if the link reaches all members", links),
    metric(`${PREFIX}_ring_errors`, "Number of links that do not reach every member", [
      [{}, faulty.size],
    ]),
    metric("muster_link_connected", "1 if the link reaches the node", peers),
    ...deviceMetrics(ring),
    metric(
      "muster_token_rotation_seconds",
      "Time of one rotation of corosync's token",
      spread(timing.tokenRotation),
    ),
    metric(
      "muster_ring_lateness_seconds",
      "How late corosync's timers fire",
      spread(timing.lateness),
    ),
  ].join("");
}

function deviceMetrics({ device }: Ring): string[] {
  if (device === undefined) return [];
  return [
    metric("muster_qdevice_connected", "1 if this node reaches the arbitrator", [
      [{}, device.connected],
    ]),
    metric("muster_qdevice_votes", "1 if the quorum device votes for this node", [
      [{}, device.casts],
    ]),
  ];
}

function spread({ medianMs, p99Ms, maxMs }: Ring["timing"]["lateness"]): Sample[] {
  return Object.entries({ median: medianMs, p99: p99Ms, max: maxMs }).map(([statistic, ms]) => [
    { statistic },
    Math.round(ms * 1000) / 1e6,
  ]);
}
