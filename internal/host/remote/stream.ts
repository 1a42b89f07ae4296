import type { RemoteProtocol } from "../../engine/node/mod.ts";

/** The peer is not to be trusted, or says what it cannot say. */
export class StreamError extends Error {
  override name = "StreamError";
}

/** One end of an encrypted connection to or from a remote node. Bytes in and out; no socket. */
export interface Stream {
  readonly protocol: RemoteProtocol;
  /** The handshake is done. */
  readonly open: boolean;
  /** All that the peer has said so far could be a recording. */
  readonly unproven?: boolean;
  /** What a client sends first. */
  hello(): Buffer;
  /** What is to be sent in answer, and the frames that are complete. Throws {@link StreamError}. */
  take(bytes: Uint8Array): { reply: Buffer | null; frames: Buffer[]; ended?: boolean };
  seal(content: Uint8Array): Buffer;
  /** Frees it; gives the last bytes for the peer. */
  end?(): Buffer;
}
