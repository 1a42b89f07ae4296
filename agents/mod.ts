/** The agents inside the executable. An installed agent of the same name goes before them. */
import type { BuiltinAgents } from "../internal/host/agents/mod.ts";
import ipaddr2 from "./heartbeat/IPaddr2.sh" with { type: "text" };
import lib from "./lib.sh" with { type: "text" };
import balancerPort from "./muster/balancer-port.sh" with { type: "text" };
import postgresql from "./muster/postgresql.sh" with { type: "text" };
import process from "./muster/process.sh" with { type: "text" };
import providerAddress from "./muster/provider-address.sh" with { type: "text" };
import attribute from "./pacemaker/attribute.sh" with { type: "text" };
import clusterMon from "./pacemaker/ClusterMon.sh" with { type: "text" };
import controld from "./pacemaker/controld.sh" with { type: "text" };
import dummy from "./pacemaker/Dummy.sh" with { type: "text" };
import fenceWatchdog from "./pacemaker/fence_watchdog.sh" with { type: "text" };
import healthCpu from "./pacemaker/HealthCPU.sh" with { type: "text" };
import healthIoWait from "./pacemaker/HealthIOWait.sh" with { type: "text" };
import healthSmart from "./pacemaker/HealthSMART.sh" with { type: "text" };
import ifspeed from "./pacemaker/ifspeed.sh" with { type: "text" };
import ping from "./pacemaker/ping.sh" with { type: "text" };
import remote from "./pacemaker/remote.sh" with { type: "text" };
import stateful from "./pacemaker/Stateful.sh" with { type: "text" };
import sysInfo from "./pacemaker/SysInfo.sh" with { type: "text" };

const script = (text: string): { script: string } => ({ script: `${lib}\n${text}` });

export const builtinAgents: BuiltinAgents = {
  "ocf:heartbeat:IPaddr2": script(ipaddr2),
  "ocf:muster:balancer-port": script(`${balancerPort}\n${process}`),
  "ocf:muster:postgresql": script(postgresql),
  "ocf:muster:process": script(process),
  "ocf:muster:provider-address": script(`${providerAddress}\n${process}`),
  "ocf:pacemaker:ClusterMon": script(clusterMon),
  "ocf:pacemaker:Dummy": script(dummy),
  "ocf:pacemaker:HealthCPU": script(healthCpu),
  "ocf:pacemaker:HealthIOWait": script(healthIoWait),
  "ocf:pacemaker:HealthSMART": script(healthSmart),
  "ocf:pacemaker:Stateful": script(stateful),
  "ocf:pacemaker:SysInfo": script(sysInfo),
  "ocf:pacemaker:attribute": script(attribute),
  "ocf:pacemaker:controld": script(controld),
  "ocf:pacemaker:ifspeed": script(ifspeed),
  "ocf:pacemaker:ping": script(ping),
  "ocf:pacemaker:remote": script(remote),
  "stonith:external/sbd": { command: "external/sbd" },
  "stonith:fence_sandbox": { command: "fence_sandbox" },
  "stonith:fence_watchdog": { script: fenceWatchdog },
};
