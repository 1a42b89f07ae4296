/** About floating addresses as the other nodes see them. */
export const ENGLISH_REACH = {
  "reach.no-route": "{ip} on {node} gives no answer to {from}",
  "reach.silent": "{ip} on {node} gives no answer to {from} on port {port}",
  "reach.refused": "{ip} on {node} refuses {from} on port {port}",
  "reach.lost": "The other nodes could not reach {resource} on {node}",
  "reach.doubted": "One node could not reach {resource} on {node}, and no other could try",
  "reach.reached": "{resource} on {node} could be reached again",
  "reach.ended": "{resource} on {node} was no longer tried",
  "address-unreached.text": "{subject} runs, but the other nodes can no longer reach it",
  "address-unreached.next":
    "Clients probably cannot either. Check that node's firewall, and where the network routes the address; see 'muster help clouds'. 'muster move' takes the service to another node. If only the nodes are shut out, give the address the meta attribute reach-port=none.",
  "address-doubted.text": "{subject} runs, but the only node that can try it no longer reaches it",
  "address-doubted.next":
    "Either node may be the broken one, so try the address from a client. Check the network and the firewall of both nodes, and where the network routes the address; see 'muster help clouds'.",
  "address-unproven.text": "No other node has ever reached the service behind some addresses",
  "address-unproven.next":
    "A firewall may admit only clients, the network may route the address elsewhere, or the service may not listen there. Try it from a client. The address's meta attribute reach-port=PORT names another TCP port. If all is as intended, acknowledge this notice.",
  "provider-fails.text": "The program of {subject} fails to tell the provider where the address is",
  "provider-fails.code": "its last exit code was {code}",
  "provider-fails.next":
    "It is tried again by itself. Meanwhile, the provider may send clients to another node. Its output names the cause; the code 124 means that it has taken two minutes.",
  "fence-device-dies-with-node.text":
    "Nothing fails over if a node dies together with its only fence device: {nodes}",
  "fence-device-dies-with-node.effect":
    "A server's management board loses power with it, and a guest dies with its host. Nothing can then confirm that the node is off.",
  "fence-device-dies-with-node.next":
    "With three votes, put the watchdog behind the device; see 'muster help clouds'. Otherwise add a second device, such as a switched outlet. If you accept the risk, acknowledge this notice.",
  "work.unreached": "{resource} is no longer reached: {why}",
  "work.trying": "no other node has tried {resource} yet",
} as const;
