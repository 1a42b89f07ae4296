import type { TimeZone } from "../../foundations/base/mod.ts";

/** `struct tm` on 64-bit Linux. */
const TM = { bytes: 56, gmtoff: 40, zone: 48 };

let ask: TimeZone | null = null;

/**
 * Local time as the C library says it now, and so as every other program on the machine does: with
 * written-out zones (`TZ=CST-8`), the system's own zone data, and a zone that was changed meanwhile.
 */
export const localZone: TimeZone = (epochSeconds) => {
  ask ??= openLibc();
  return ask(epochSeconds);
};

/** From now on this process goes by that zone; without a name, by the machine's. */
export function adoptZone(name: string | undefined): void {
  if (name === undefined) delete process.env["TZ"];
  else process.env["TZ"] = name;
  // The C library has an environment of its own.
  const { dlopen } = require("bun:ffi") as typeof import("bun:ffi");
  const libc = dlopen("libc.so.6", {
    setenv: { args: ["ptr", "ptr", "i32"], returns: "i32" },
    unsetenv: { args: ["ptr"], returns: "i32" },
  }).symbols;
  const variable = Buffer.from("TZ\0");
  if (name === undefined) libc.unsetenv(variable);
  else libc.setenv(variable, Buffer.from(`${name}\0`), 1);
}

function openLibc(): TimeZone {
  // Loaded only now: most runs of the tools never come here.
  const { CString, dlopen, ptr, read } = require("bun:ffi") as typeof import("bun:ffi");
  const libc = dlopen("libc.so.6", {
    tzset: { args: [], returns: "void" },
    localtime_r: { args: ["ptr", "ptr"], returns: "ptr" },
  }).symbols;
  const tm = Buffer.alloc(TM.bytes);
  return (epochSeconds) => {
    libc.tzset();
    const time = new BigInt64Array([BigInt(Math.floor(epochSeconds))]);
    if (libc.localtime_r(time, tm) === null) return { offset: 0, name: "UTC" };
    const name = read.ptr(ptr(tm), TM.zone) as ReturnType<typeof ptr>;
    return { offset: Number(tm.readBigInt64LE(TM.gmtoff)), name: new CString(name).toString() };
  };
}
