import { expect, test } from "bun:test";
import { join } from "node:path";

// dpkg compares these sums. When one changes, if only by a comment, it asks every administrator who
// has edited the file, and an unattended upgrade fails. Explain settings in packaging/docs instead.
test.each([
  ["files/corosync.default", "a04b442ee3685f6ae7b2725f9b2849c7"],
  ["files/pacemaker.default", "664e767a88940bea99d5ab639e48c97a"],
  ["files/pcsd.default", "68c5497845fd28d67cbf3fd0dcc4e70c"],
  ["files/corosync.logrotate", "bc29e389aa580bc3853726773fe5533c"],
  ["files/pacemaker.logrotate", "efdf8aedd76839c704991acfc5c9b212"],
  ["files/pcsd.logrotate", "31fbf29816727020522644c0beb21973"],
  ["pam/debian", "560edead4cce6daa477f7470587c3763"],
])("packaging/%s is as released", async (file: string, sum: string) => {
  const bytes = await Bun.file(join(import.meta.dir, "../../../packaging", file)).bytes();
  expect(Bun.CryptoHasher.hash("md5", bytes, "hex")).toBe(sum);
});
