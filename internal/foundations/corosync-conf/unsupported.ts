import type { CorosyncConfig } from "./model.ts";

export const COMPRESSION_WORDS = "zlib lz4 lz4hc lzo2 lzma bzip2 zstd";

/** Why no transport of ours can carry these links; null when one can. */
export function unsupportedLink(settings: CorosyncConfig): string | null {
  const { transport, links, compressionModel: model } = settings;
  if (transport === "knet" && !["none", ...COMPRESSION_WORDS.split(" ")].includes(model))
    return `there is no knet_compression_model ${model}; use one of ${COMPRESSION_WORDS}`;
  const sctp = links.find((link) => link.transport === "sctp");
  if (transport !== "knet" || sctp === undefined) return null;
  return `knet_transport sctp (link ${sctp.link}) is not supported; use udp`;
}
