import { constants } from "node:crypto";
import { createSecureContext, type SecureContextOptions } from "node:tls";

export interface Settings {
  port: number;
  addresses: string[];
  /** Where the metrics are served without TLS or log-in; by default nowhere. */
  metrics: { addresses: string[]; port: number };
  tls: SecureContextOptions;
  warnings: string[];
}

/** Options of the original that our TLS library has no switch for, and needs none. */
const WITHOUT_EFFECT = ["OP_ENABLE_MIDDLEBOX_COMPAT", "OP_IGNORE_UNEXPECTED_EOF", "OP_ENABLE_KTLS"];
/** Words of a cipher list that refer to the policy of the system's OpenSSL. */
const POLICY = /^(PROFILE|@SECLEVEL)=/;

/** What the variables of /etc/default/pcsd mean. Throws, naming the variable, when one is wrong. */
export function readSettings(variables: Record<string, string | undefined>): Settings {
  const words = (variables["PCSD_SSL_CIPHERS"] ?? "").split(/[:, ]+|(?=@)/).filter(Boolean);
  const addresses = addressList(variables["PCSD_BIND_ADDR"]);
  return {
    port: port("PCSD_PORT", variables["PCSD_PORT"] ?? "2224"),
    addresses: addresses.length === 0 ? ["::"] : addresses,
    metrics: {
      addresses: addressList(variables["PCSD_METRICS_ADDR"]),
      port: port("PCSD_METRICS_PORT", variables["PCSD_METRICS_PORT"] ?? "9664"),
    },
    tls: {
      ...options(list(variables["PCSD_SSL_OPTIONS"])),
      ...ciphers(words.filter((word) => !POLICY.test(word))),
    },
    warnings: words
      .filter((word) => POLICY.test(word))
      .map((word) => `PCSD_SSL_CIPHERS: '${word}' has no effect, name the ciphers instead`),
  };
}

function list(text = ""): string[] {
  return text.split(/[,\s]+/).filter(Boolean);
}

function addressList(text = ""): string[] {
  return [...new Set(list(text).map((each) => each.replace(/^\[|\]$/g, "")))];
}

function port(name: string, text: string): number {
  if (/^\s*\d+\s*$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535) return Number(text);
  throw new Error(`${name}: Invalid port number '${text}', use 1..65535`);
}

function options(names: string[]): SecureContextOptions {
  const known = new Map<string, unknown>(Object.entries(constants));
  let secureOptions = 0;
  for (const name of names.filter((each) => !WITHOUT_EFFECT.includes(each))) {
    const bits = known.get(`SSL_${name}`);
    if (typeof bits !== "number") {
      throw new Error(
        `PCSD_SSL_OPTIONS: unknown SSL option '${name}', use names such as OP_NO_TLSv1_2`,
      );
    }
    secureOptions |= bits;
  }
  const minVersion = names.includes("OP_NO_TLSv1_2") ? "TLSv1.3" : "TLSv1.2";
  const maxVersion = names.includes("OP_NO_TLSv1_3") ? "TLSv1.2" : "TLSv1.3";
  if (minVersion > maxVersion)
    throw new Error(
      "PCSD_SSL_OPTIONS turns off both TLS 1.2 and TLS 1.3: remove OP_NO_TLSv1_2 or OP_NO_TLSv1_3",
    );
  return { secureOptions, minVersion, maxVersion, honorCipherOrder: true };
}

function ciphers(words: string[]): SecureContextOptions {
  if (words.length === 0) return {};
  // What followed a policy may only take ciphers away or order them.
  const selects = words.some((word) => /^\w/.test(word));
  const text = (selects ? words : ["DEFAULT", ...words]).join(":");
  try {
    createSecureContext({ ciphers: text });
    return { ciphers: text };
  } catch {
    throw new Error(`PCSD_SSL_CIPHERS: Invalid ciphers: '${text}' selects none, try 'DEFAULT'`);
  }
}
