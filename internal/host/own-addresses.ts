import { dlopen, FFIType, type Pointer, ptr, read } from "bun:ffi";

const AF_INET = 2;
const AF_INET6 = 10;
/** Where struct ifaddrs points to its address. */
const IFA_ADDR = 24;
/** Where the address stands in a struct sockaddr, by family. */
const ADDRESS_AT: Record<number, number> = { [AF_INET]: 4, [AF_INET6]: 8 };
const TEXT_BYTES = 46;

/** Every address of this machine. The runtime's own list leaves out interfaces without carrier. */
export function ownAddresses(): string[] {
  const { i32, cstring, ptr: pointer } = FFIType;
  const libc = dlopen("libc.so.6", {
    getifaddrs: { args: [pointer], returns: i32 },
    freeifaddrs: { args: [pointer] },
    inet_ntop: { args: [i32, pointer, pointer, i32], returns: cstring },
  }).symbols;
  const head = new BigUint64Array(1);
  if (libc.getifaddrs(ptr(head)) !== 0) return [];
  const first = Number(head[0]) as Pointer;
  const text = Buffer.alloc(TEXT_BYTES);
  const addresses: string[] = [];
  for (let entry = first; entry !== 0; entry = read.ptr(entry) as Pointer) {
    const address = read.ptr(entry, IFA_ADDR) as Pointer;
    const family = address === 0 ? 0 : read.u16(address);
    const at = ADDRESS_AT[family];
    if (at === undefined) continue;
    addresses.push(String(libc.inet_ntop(family, (address + at) as Pointer, text, TEXT_BYTES)));
  }
  libc.freeifaddrs(first);
  return addresses;
}
