/** The parts of ocf:muster:postgresql, joined into one script. */
import actions from "./actions.sh" with { type: "text" };
import cluster from "./cluster.sh" with { type: "text" };
import election from "./election.sh" with { type: "text" };
import metaData from "./meta-data.sh" with { type: "text" };
import paf from "./paf.sh" with { type: "text" };
import primary from "./primary.sh" with { type: "text" };
import rejoin from "./rejoin.sh" with { type: "text" };
import server from "./server.sh" with { type: "text" };

const PARTS = [metaData, server, cluster, paf, election, primary, rejoin, actions];

export const postgresql: string = PARTS.join("\n");
