import { expect, test } from "bun:test";
import { cpSync, existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import {
  acceptCertificate,
  CertificateStore,
  checkClusterPair,
  copyToNss,
  importClusterPair,
  initArbitrator,
  initNode,
  requestCertificate,
  signClusterRequest,
} from "../../../../internal/host/qdevice/mod.ts";
import { scratch } from "../../../harness/scratch.ts";

const at = scratch();
const store = (name: string) => new CertificateStore(at(name));
/** Debian's corosync-qnetd makes this database when it is installed. */
const NSS = join(
  process.env["LAB_DIR"] ?? "/var/tmp/ha-lab",
  "rootfs/remote/etc/corosync/qnetd/nssdb",
);

async function enrol(ca: Buffer, name: string) {
  initNode(store("one"), ca);
  const request = readFileSync(await requestCertificate(store("one"), name));
  const signed = readFileSync(await signClusterRequest(store("qnetd"), request, name));
  return { request, pkcs12: readFileSync(acceptCertificate(store("one"), signed)) };
}

test("a cluster's certificate goes from one node to the next, and nowhere else", async () => {
  const ca = readFileSync(await initArbitrator(store("qnetd")));
  const name = 'a, "b" + c';
  const { request, pkcs12 } = await enrol(ca, name);
  initNode(store("two"), ca);
  importClusterPair(store("two"), pkcs12);
  expect(store("two").credentials("cluster")).toEqual(store("one").credentials("cluster"));
  checkClusterPair(store("two"), ca, name);
  for (const key of ["qnetd/ca-key.pem", "two/cluster-key.pem"])
    expect(statSync(at(key)).mode & 0o077).toBe(0);

  const sign = (bytes: Buffer, as: string) => signClusterRequest(store("qnetd"), bytes, as);
  await expect(sign(request, "other")).rejects.toThrow('not "other"');
  await expect(sign(request, "../x")).rejects.toThrow("cannot be named");
  await expect(sign(request.subarray(1), name)).rejects.toThrow("not a valid certificate request");
  expect(() => importClusterPair(store("two"), pkcs12.subarray(0, 900))).toThrow(
    "not a usable PKCS",
  );
  initNode(store("foreign"), readFileSync(await initArbitrator(store("other"))));
  expect(() => importClusterPair(store("foreign"), pkcs12)).toThrow("was not signed by the CA");
}, 120_000);

test.skipIf(!existsSync(NSS))(
  "the CA of an NSS database goes on signing (needs the lab's roots)",
  async () => {
    cpSync(NSS, at("qnetd"), { recursive: true });
    const ca = store("qnetd").certificate("ca").raw;
    expect(store("qnetd").pair("server").certificate.subject).toBe("CN=Qnetd Server");
    await enrol(ca, "c");
    checkClusterPair(store("one"), ca, "c");
  },
  120_000,
);

test.skipIf(Bun.which("pk12util") === null)(
  "NSS's tools find a node's certificate and its CA (needs those tools)",
  async () => {
    const ca = readFileSync(await initArbitrator(store("qnetd")));
    await enrol(ca, "shop");
    // pcs imports twice on the node that made the request.
    copyToNss(store("one"));
    copyToNss(store("one"));
    const listed = await Bun.$`certutil -d ${at("one")} -L`.text();
    expect(listed.match(/^(QNet CA|Cluster Cert) +\S+/gm)?.map((l) => l.split(/ {2,}/))).toEqual([
      ["QNet CA", "CT,c,c"],
      ["Cluster Cert", "u,u,u"],
    ]);
  },
  120_000,
);
