/** Listening sockets with abstract names as libqb spells them, for a process that accepts nothing itself. */
import { dlopen } from "bun:ffi";

const AF_UNIX = 1;
const STREAM_NONBLOCK_CLOEXEC = 1 | 0o4000 | 0o2000000;
const Fcntl = { setFlags: 4, setOwner: 8 } as const;
const O_NONBLOCK = 0o4000;
const O_ASYNC = 0o20000;
const POLLIN = 1;
/** libqb pads a name with zeros to the whole sockaddr_un, one byte more than the runtime can. */
const ADDRESS_BYTES = 110;
const BACKLOG = 128;

const libc = dlopen("libc.so.6", {
  socket: { args: ["i32", "i32", "i32"], returns: "i32" },
  bind: { args: ["i32", "ptr", "u32"], returns: "i32" },
  listen: { args: ["i32", "i32"], returns: "i32" },
  accept: { args: ["i32", "ptr", "ptr"], returns: "i32" },
  fcntl: { args: ["i32", "i32", "i32"], returns: "i32" },
  poll: { args: ["ptr", "u64", "i32"], returns: "i32" },
  close: { args: ["i32"], returns: "i32" },
}).symbols;

/** The descriptor; null when the name cannot be had. */
export function listenAbstract(name: string): number | null {
  const address = Buffer.alloc(ADDRESS_BYTES);
  address[0] = AF_UNIX;
  address.write(name, 3);
  const fd = libc.socket(AF_UNIX, STREAM_NONBLOCK_CLOEXEC, 0);
  if (fd < 0) return null;
  if (libc.bind(fd, address, ADDRESS_BYTES) === 0 && libc.listen(fd, BACKLOG) === 0) return fd;
  libc.close(fd);
  return null;
}

/** While `on`, each new connection sends SIGIO to this process, which must have a handler for it. */
export function signalConnections(fd: number, on: boolean): void {
  libc.fcntl(fd, Fcntl.setOwner, process.pid);
  libc.fcntl(fd, Fcntl.setFlags, on ? O_NONBLOCK | O_ASYNC : O_NONBLOCK);
}

export function hasWaitingConnection(fd: number): boolean {
  return libc.poll(new Int32Array([fd, POLLIN]), 1, 0) > 0;
}

export function refuseWaitingConnections(fd: number): void {
  for (let i = 0; i <= BACKLOG && hasWaitingConnection(fd); i += 1)
    libc.close(libc.accept(fd, null, null));
}
