import { declaringUtf8, decodeXml } from "../../foundations/xml/mod.ts";

/** What an agent printed. Its meta-data may declare another encoding than UTF-8. */
export function outputText(output: Buffer): string {
  const text = new TextDecoder().decode(output);
  if (!text.includes("\ufffd")) return text;
  const decoded = decodeXml(output);
  return decoded.ok ? declaringUtf8(decoded.value) : text;
}
