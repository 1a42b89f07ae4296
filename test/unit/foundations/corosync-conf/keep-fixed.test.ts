import { expect, test } from "bun:test";
import {
  keepFixed,
  lastValue,
  parseConf,
} from "../../../../internal/foundations/corosync-conf/mod.ts";

const ENCRYPTED = "transport: knet\ncrypto_cipher: aes256\ncrypto_hash: sha256";

function confOf(totem: string) {
  const parsed = parseConf(`totem {\n${totem}\n}\n`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

function reload(running: string, next: string) {
  const after = confOf(next);
  const kept = keepFixed(after, confOf(running));
  return { kept, cipher: lastValue(after, "totem", "crypto_cipher") };
}

test("a file for another transport leaves the running ring encrypted", () => {
  expect(reload(ENCRYPTED, "transport: udpu")).toEqual({
    kept: ["totem.transport", "totem.crypto_cipher", "totem.crypto_hash"],
    cipher: "aes256",
  });
});

test("a file for knet can be reloaded before the restart that makes it count", () => {
  expect(reload("transport: udpu", ENCRYPTED).cipher).toBeNull();
});

test.each(["transport: knet\n", ""])("with the same transport, the cipher changes: %j", (line) => {
  expect(reload(ENCRYPTED, `${line}crypto_cipher: aes128`).cipher).toBe("aes128");
});
