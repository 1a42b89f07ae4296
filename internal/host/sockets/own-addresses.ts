import { CString, dlopen, FFIType, type Pointer, ptr, read } from "bun:ffi";
import { canonicalAddress } from "../../foundations/base/mod.ts";

const AF_INET = 2;
const AF_INET6 = 10;
/** Where struct ifaddrs points to its name and its address. */
const IFA_NAME = 8;
const IFA_ADDR = 24;
/** Where the address stands in a struct sockaddr, by family. */
const ADDRESS_AT: Record<number, number> = { [AF_INET]: 4, [AF_INET6]: 8 };
const TEXT_BYTES = 46;

type Assigned = { address: string; name: string };

let libc: ReturnType<typeof openLibc> | null = null;

function openLibc() {
  const { i32, u32, cstring, ptr: pointer } = FFIType;
  return dlopen("libc.so.6", {
    getifaddrs: { args: [pointer], returns: i32 },
    freeifaddrs: { args: [pointer] },
    if_nametoindex: { args: [pointer], returns: u32 },
    inet_ntop: { args: [i32, pointer, pointer, i32], returns: cstring },
  }).symbols;
}

/** Every address of this machine. The runtime's own list leaves out interfaces without carrier. */
export function ownAddresses(): string[] {
  return assignedAddresses().map(({ address }) => address);
}

/** Whether this machine has the address, in whatever spelling. */
export function hasAddress(address: string): boolean {
  return ownAddresses().map(canonicalAddress).includes(canonicalAddress(address));
}

/** The interface that the address names (`fe80::1%eth1`), or else the one that has it. */
export function interfaceOf(address: string): string | null {
  const scope = address.split("%")[1];
  return scope ?? assignedAddresses().find((own) => own.address === address)?.name ?? null;
}

/** 0 if there is none. An interface that is made anew keeps its name, but not its index. */
export function interfaceIndex(name: string): number {
  libc ??= openLibc();
  return libc.if_nametoindex(Buffer.from(`${name}\0`));
}

export function assignedAddresses(): Assigned[] {
  libc ??= openLibc();
  const head = new BigUint64Array(1);
  if (libc.getifaddrs(ptr(head)) !== 0) return [];
  const first = Number(head[0]) as Pointer;
  const text = Buffer.alloc(TEXT_BYTES);
  const addresses: Assigned[] = [];
  for (let entry = first; entry !== 0; entry = read.ptr(entry) as Pointer) {
    const address = read.ptr(entry, IFA_ADDR) as Pointer;
    const family = address === 0 ? 0 : read.u16(address);
    const at = ADDRESS_AT[family];
    if (at === undefined) continue;
    addresses.push({
      address: String(libc.inet_ntop(family, (address + at) as Pointer, text, TEXT_BYTES)),
      name: String(new CString(read.ptr(entry, IFA_NAME) as Pointer)),
    });
  }
  libc.freeifaddrs(first);
  return addresses;
}
