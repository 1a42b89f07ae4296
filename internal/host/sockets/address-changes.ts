import { dlopen } from "bun:ffi";
import { closeSync } from "node:fs";
import type { Cancel } from "../../foundations/ports/mod.ts";
import { clock } from "../os/clock.ts";
import { whenReadable } from "../os/readable.ts";

const AF_NETLINK = 16;
const SOCK_RAW = 3;
const SOCK_CLOEXEC = 0o2000000;
const NETLINK_ROUTE = 0;
const RTMGRP_IPV4_IFADDR = 0x10;
const RTMGRP_IPV6_IFADDR = 0x100;
/** Changes that come together are told once. */
const GATHER_MS = 20;

let libc: ReturnType<typeof openLibc> | null = null;

function openLibc() {
  return dlopen("libc.so.6", {
    socket: { args: ["i32", "i32", "i32"], returns: "i32" },
    bind: { args: ["i32", "ptr", "u32"], returns: "i32" },
  }).symbols;
}

/** Tells when this machine has gained or lost an address. Does nothing where netlink is not allowed. */
export function watchAddresses(onChange: () => void): Cancel {
  let pending: Cancel | null = null;
  let close: Cancel | null = null;
  const soon = (): void => {
    pending ??= clock.timer(GATHER_MS, () => {
      pending = null;
      close ??= open();
      onChange();
    });
  };
  // The socket fails when more has changed than its buffer holds.
  const failed = (): void => {
    close = null;
    soon();
  };
  const open = (): Cancel | null => {
    const fd = subscribe();
    return fd === null ? null : whenReadable(fd, soon, failed);
  };
  close = open();
  return () => {
    pending?.();
    close?.();
  };
}

function subscribe(): number | null {
  libc ??= openLibc();
  const fd = libc.socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
  if (fd < 0) return null;
  // struct sockaddr_nl: the family, a port that the kernel chooses, and the groups.
  const address = new Uint32Array([AF_NETLINK, 0, RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR]);
  if (libc.bind(fd, address, address.byteLength) === 0) return fd;
  closeSync(fd);
  return null;
}
