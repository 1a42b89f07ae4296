/** The five services, and which of them needs what the ring tells. */
import type { Clock } from "../../foundations/ports/mod.ts";
import type { LibraryNews, LibraryService } from "../ring-daemon/mod.ts";
import { CfgService } from "./cfg.ts";
import { CmapService } from "./cmap.ts";
import { CpgService } from "./cpg.ts";
import { QuorumService } from "./quorum.ts";
import type { RingAccess, Service } from "./service.ts";
import { VoteQuorumService } from "./votequorum.ts";

export class Services implements Record<LibraryService, Service> {
  readonly cpg: CpgService;
  readonly quorum = new QuorumService();
  readonly votequorum: VoteQuorumService;
  readonly cmap: CmapService;
  readonly cfg: CfgService;

  constructor(ring: RingAccess, clock: Clock) {
    this.cpg = new CpgService(ring);
    this.votequorum = new VoteQuorumService(ring);
    this.cmap = new CmapService(ring, clock);
    this.cfg = new CfgService(ring, clock);
  }

  take(news: LibraryNews): void {
    switch (news.type) {
      case "group":
        return this.cpg.groupChanged(news);
      case "ring":
        return this.cpg.ringChanged(news);
      case "nodes":
        this.quorum.nodesChanged(news);
        return this.votequorum.nodesChanged(news);
      case "votes":
        this.cmap.mapChanged();
        this.quorum.votesChanged(news);
        return this.votequorum.votesChanged(news);
      case "admission":
      case "map":
        return this.cmap.mapChanged();
    }
  }
}
