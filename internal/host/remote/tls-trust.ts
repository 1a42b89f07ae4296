/** Tells a GnuTLS session whom to trust. */
import { JSCallback, type Pointer, ptr } from "bun:ffi";
import type { CertificateFiles, Credentials } from "./credentials.ts";
import { allocate, checkTls, cText, gnutls } from "./gnutls.ts";

export type Side = "client" | "server";

const Kind = { certificate: 1, key: 4 } as const;
const PEM = 1;
const RAW = 0;
const CERTIFICATE_REQUIRED = 2;
const IDENTITY = "lrmd";

/** By the bit of gnutls_certificate_status_t. */
const FLAWS = [
  [5, "is revoked"],
  [6, "is from another authority"],
  [9, "is not valid yet"],
  [10, "has expired"],
] as const;

const serverKeys = new Map<Pointer, Buffer>();
let findKey: JSCallback | undefined;

/** What is put on `held` has to outlive the session. */
export function trust(session: Pointer, side: Side, by: Credentials, held: DisposableStack): void {
  const tls = gnutls();
  const priorities = `${by.priorities || "NORMAL"}${"key" in by ? ":+DHE-PSK:+PSK" : ""}`;
  checkTls("PCMK_tls_priorities", tls.gnutls_priority_set_direct(session, cText(priorities), null));
  if ("key" in by) {
    const key = Buffer.from(by.key);
    const made = side === "client" ? clientKey(key, held) : serverKey(session, key, held);
    checkTls("the cluster's key", tls.gnutls_credentials_set(session, Kind.key, made));
    return;
  }
  const made = certificates(by, held);
  checkTls(by.certificate, tls.gnutls_credentials_set(session, Kind.certificate, made));
  if (side === "server") tls.gnutls_certificate_server_set_request(session, CERTIFICATE_REQUIRED);
  // As with Pacemaker the authority counts, and no host name.
  tls.gnutls_session_set_verify_cert(session, null, 0);
}

/** Why the other side's certificate was refused. */
export function certificateFlaw(session: Pointer): string {
  const status = gnutls().gnutls_session_get_verify_cert_status(session);
  const flaws = FLAWS.filter(([bit]) => (status & (1 << bit)) !== 0).map(([, words]) => words);
  return `the other side's certificate ${flaws.join(" and ") || "is not valid"}`;
}

/** A gnutls_datum_t with its data behind it, so that neither is collected without the other. */
function datumOf(bytes: Uint8Array): Buffer {
  const head = 16;
  const datum = Buffer.from(new ArrayBuffer(head + bytes.length));
  datum.writeBigUInt64LE(BigInt(ptr(datum) + head));
  datum.writeUInt32LE(bytes.length, 8);
  datum.set(bytes, head);
  return datum;
}

function clientKey(key: Buffer, held: DisposableStack): Pointer {
  const tls = gnutls();
  const made = allocate(tls.gnutls_psk_allocate_client_credentials);
  held.adopt(made, tls.gnutls_psk_free_client_credentials);
  const code = tls.gnutls_psk_set_client_credentials(made, cText(IDENTITY), datumOf(key), RAW);
  checkTls("the cluster's key", code);
  return made;
}

function serverKey(session: Pointer, key: Buffer, held: DisposableStack): Pointer {
  const tls = gnutls();
  const made = allocate(tls.gnutls_psk_allocate_server_credentials);
  held.adopt(made, tls.gnutls_psk_free_server_credentials);
  serverKeys.set(session, datumOf(Buffer.from(key.toString("hex"))));
  held.defer(() => serverKeys.delete(session));
  // GnuTLS frees the key that it is given, so it has to make the copy itself.
  findKey ??= new JSCallback(
    (asking: Pointer, _identity: Pointer, copy: Pointer) =>
      tls.gnutls_hex_decode2(serverKeys.get(asking)!, copy),
    { args: ["ptr", "ptr", "ptr"], returns: "i32" },
  );
  tls.gnutls_psk_set_server_credentials_function(made, findKey.ptr);
  return made;
}

function certificates(files: CertificateFiles, held: DisposableStack): Pointer {
  const { authority, certificate, privateKey, revoked } = files;
  const tls = gnutls();
  const made = allocate(tls.gnutls_certificate_allocate_credentials);
  held.adopt(made, tls.gnutls_certificate_free_credentials);
  checkTls(authority, tls.gnutls_certificate_set_x509_trust_file(made, cText(authority), PEM));
  if (revoked !== undefined)
    checkTls(revoked, tls.gnutls_certificate_set_x509_crl_file(made, cText(revoked), PEM));
  checkTls(
    certificate,
    tls.gnutls_certificate_set_x509_key_file(made, cText(certificate), cText(privateKey), PEM),
  );
  return made;
}
