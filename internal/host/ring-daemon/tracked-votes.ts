import { readFileSync } from "node:fs";
import { join } from "node:path";
import { StateFile } from "./state-file.ts";

/** `expected_votes_tracking`: the expected votes outlast a restart. Four bytes, as Corosync keeps them. */
export class TrackedVotes {
  readonly file: StateFile;
  votes = 0;

  constructor(stateDir: string, complain: (text: string) => void) {
    const path = join(stateDir, "ev_tracking");
    this.file = new StateFile(path, (error) => complain(`Unable to write to ${path}: ${error}`));
    try {
      this.votes = readFileSync(path).readUInt32LE();
    } catch {
      // The first start with this option.
    }
  }

  store(votes: number): void {
    if (votes === this.votes) return;
    this.votes = votes;
    const bytes = Buffer.alloc(4);
    bytes.writeUInt32LE(votes);
    this.file.store(bytes);
  }
}
