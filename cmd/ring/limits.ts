/** Bounds of the ring's socket. */
export const Limits = {
  /** Connections to the ring's socket; those who may only read get half of them. */
  ringClients: 256,
  /** Largest request there, and the longest text in it (Corosync's limit for a cmap value). */
  ringRequestBytes: 128 * 1024,
  ringValueChars: 16 * 1024,
  /** Requests that one client may send without waiting for an answer. */
  ringRequestsAtOnce: 64,
  /** Milliseconds of each second that the ring spends on all who may only read. */
  ringReaderMs: 100,
  /** What a client of the ring may leave unread, by its right; then it is cut off. */
  ringUnreadBytes: { manage: 64 * 1024 * 1024, read: 4 * 1024 * 1024 },
  /** All keys that users have added to the ring's map, with their values. */
  ringUserKeyChars: 1024 * 1024,
  /** Reloads of corosync.conf that wait for their turn. */
  ringReloads: 64,
} as const;
