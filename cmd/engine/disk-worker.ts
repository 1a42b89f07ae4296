/** Writes files for the engine, whose own loop must never wait for a disk. */

import type { DiskJob } from "../../internal/command-support/daemon/mod.ts";
import { appendToLog, noteFileChanges, serveJobs } from "../../internal/host/daemon/mod.ts";
import { CibStorage, probeDisk, writeInput } from "../../internal/host/engine/mod.ts";
import { writeAtomic } from "../../internal/host/files/mod.ts";

serveJobs((job: DiskJob) => {
  switch (job.type) {
    case "log":
      return appendToLog(job.path, job.bytes, job.mode, job.largestBytes);
    case "cib":
      return new CibStorage(job.folder).write(job.cib);
    case "file":
      return writeAtomic(job.path, job.text);
    case "probe":
      probeDisk(job.folder);
      return noteFileChanges(null);
    case "input":
      return writeInput(job.input);
  }
});
