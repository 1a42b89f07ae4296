import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  nodeRoot,
  type Sandbox,
  type SandboxNode,
} from "../../internal/command-support/sandbox/mod.ts";
import {
  acceptCertificate,
  CertificateStore,
  initArbitrator,
  initNode,
  requestCertificate,
  signClusterRequest,
} from "../../internal/host/qdevice/mod.ts";
import { ARBITRATOR_CERTIFICATES, NODE_CERTIFICATES } from "../../internal/ring/qdevice/mod.ts";

/** What `pcs qdevice setup` and `pcs quorum device add` do on real machines. */
export async function makeCertificates(sandbox: Sandbox, arbitrator: SandboxNode): Promise<void> {
  const { clusterName } = sandbox;
  const authority = new CertificateStore(
    join(nodeRoot(sandbox, arbitrator), ARBITRATOR_CERTIFICATES),
  );
  const ca = readFileSync(await initArbitrator(authority));
  for (const node of sandbox.nodes) {
    const store = new CertificateStore(join(nodeRoot(sandbox, node), NODE_CERTIFICATES));
    initNode(store, ca);
    const request = readFileSync(await requestCertificate(store, clusterName));
    acceptCertificate(
      store,
      readFileSync(await signClusterRequest(authority, request, clusterName)),
    );
  }
}
