/** The words of the examples, for `muster example`, the file's `services:` and its schema. */

/** Each has its form on a command line, and what it means. One with `[,...]` takes a list. */
export const WORDS = {
  unit: ["nginx[,...]", "the systemd units, in the order of their start"],
  data: ["none|nfs|disk|drbd", "where its data live"],
  directory: ["/var/lib/shop[,...]", "the folders of the data"],
  device: ["SERVER:/FOLDER or /dev/...", "what is mounted there"],
  fstype: ["ext4", "the file system on a disk"],
  drbd: ["r0", "the name of the DRBD resource"],
  check: ["http://localhost/[,...]", "a health check; see 'muster help health-checks'"],
  "address-first": ["yes", "for a service that binds its floating address"],
  "settings-files": ["/PATH[,...]", "further files for 'muster sync'"],
  server: ["valkey", "in place of Redis"],
  version: ["17", "PostgreSQL's, if several are installed"],
  clients: ["192.0.2.0/24", "who may mount the file server's share"],
  address: ["ADDRESS[/LENGTH][@INTERFACE][,...]", "its floating addresses"],
  nodes: ["NODE[,...]", "the only nodes on which it may run"],
  "balancer-port": ["PORT[,...]", "a port that tells a load balancer which node serves"],
  provider: ["PROGRAM", "a program that tells the provider where an address is"],
} as const;

export type Word = keyof typeof WORDS;

export const COMMON_WORDS = ["address", "nodes", "balancer-port", "provider"] as const;

/** The examples that make one service, each with the id by which that service goes. For `service`, it is the first unit's. */
export const KINDS = {
  service: null,
  haproxy: "haproxy",
  nfs: "file-server",
  postgresql: "postgres",
  galera: "galera",
  redis: "redis",
} as const;

export type Kind = keyof typeof KINDS;

export function takesList(word: Word): boolean {
  return WORDS[word][0].endsWith("[,...]");
}
