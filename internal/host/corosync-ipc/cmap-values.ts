/** The values of the map as libcmap has them: a type's number, and bytes. */
import { CMAP_TYPES, type CmapType } from "../../foundations/corosync-conf/mod.ts";
import type { CmapEntry } from "../clients/mod.ts";

export type MapValue = Pick<CmapEntry, "type" | "value">;

export function typeNumber(type: CmapType): number {
  return CMAP_TYPES.indexOf(type) + 1;
}

/** Of an integer type; null for the others. */
function bitsOf(type: CmapType): number | null {
  return /^[iu]\d+$/.test(type) ? Number(type.slice(1)) : null;
}

export function valueBytes({ type, value }: MapValue): Buffer {
  if (type === "str") return Buffer.from(`${value}\0`);
  if (type === "bin") return Buffer.from(String(value), "latin1");
  if (type === "flt") return Buffer.from(Float32Array.of(Number(value)).buffer);
  if (type === "dbl") return Buffer.from(Float64Array.of(Number(value)).buffer);
  return Buffer.from(BigUint64Array.of(integerOf(value)).buffer, 0, bitsOf(type)! / 8);
}

function integerOf(value: string | number): bigint {
  if (/^-?\d+$/.test(String(value))) return BigInt(value);
  return Number.isFinite(Number(value)) ? BigInt(Math.trunc(Number(value))) : 0n;
}

/** Null when the bytes are no value of that type. */
export function parseValue(number: number, bytes: Buffer): MapValue | null {
  const type = CMAP_TYPES[number - 1];
  if (type === undefined) return null;
  if (type === "bin") return { type, value: bytes.toString("latin1") };
  if (type === "str") return { type, value: bytes.toString().split("\0")[0]! };
  if (bytes.length !== valueBytes({ type, value: 0 }).length) return null;
  if (type === "flt") return { type, value: bytes.readFloatLE() };
  if (type === "dbl") return { type, value: bytes.readDoubleLE() };
  return wrapped(type, Buffer.concat([bytes], 8).readBigUInt64LE());
}

/** Null for a value that is no integer. */
export function adjusted({ type, value }: MapValue, step: number): MapValue | null {
  return bitsOf(type) === null ? null : wrapped(type, integerOf(value) + BigInt(step));
}

function wrapped(type: CmapType, integer: bigint): MapValue {
  const value = (type[0] === "i" ? BigInt.asIntN : BigInt.asUintN)(bitsOf(type)!, integer);
  return { type, value: Number.isSafeInteger(Number(value)) ? Number(value) : String(value) };
}
