import { dlopen } from "bun:ffi";

const NOBODY = 65_534;
const CAPABILITY_VERSION_3 = 0x20080522;
const CAP_DAC_READ_SEARCH = 2;

/** Runs `work` as a root that can read every file, but write only what everybody can. The process loses its further groups. */
export function withoutWriting<T>(work: () => T): T {
  if (process.geteuid!() !== 0) return work();
  const { setfsuid, capget, capset } = dlopen("libc.so.6", {
    setfsuid: { args: ["u32"], returns: "i32" },
    capget: { args: ["ptr", "ptr"], returns: "i32" },
    capset: { args: ["ptr", "ptr"], returns: "i32" },
  }).symbols;
  const gid = process.getgid!();
  const [header, sets] = [new Uint32Array([CAPABILITY_VERSION_3, 0]), new Uint32Array(6)];
  try {
    process.setgroups!([]);
    process.setgid!(NOBODY);
  } catch {
    // A container may have no other ids.
    return work();
  }
  // This also clears the capabilities for files from the effective set, which comes first in `sets`.
  setfsuid(NOBODY);
  capget(header, sets);
  sets[0]! |= 1 << CAP_DAC_READ_SEARCH;
  if (capset(header, sets) !== 0) setfsuid(0);
  try {
    return work();
  } finally {
    setfsuid(0);
    process.setgid!(gid);
  }
}
