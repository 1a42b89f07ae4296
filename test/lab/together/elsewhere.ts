/** What has no row here, and why. test/unit/project/together.test.ts fails for anything else that lacks one. */

/** By the words of `muster example`: the step of the release check that runs it instead. */
export const EXAMPLES_ELSEWHERE: Record<string, { step: string; why: string }> = {
  nfs: { step: "file-server", why: "DRBD and the NFS server need emulated machines" },
  "service data=drbd": { step: "own-storage", why: "DRBD needs emulated machines" },
  "service data=nfs": { step: "own-storage", why: "the NFS server needs an emulated machine" },
  galera: { step: "galera", why: "three more database servers keep both cores busy" },
  openstack: { step: "openstack", why: "its applications keep both cores busy" },
};

/** Verbs that only read, of commands whose other verbs change the cluster. */
export const ONLY_READING = ["node can-stop", "node recovered", "rolling status"];

/** The options of `muster init` that choose no way of fencing. Each other option needs a cluster. */
export const NOT_FENCING: Record<string, string> = {
  name: "names the cluster",
  "password-file": "gives the password",
  "prove-watchdogs": "only shortens the wait for a watchdog; the step growth tries it",
  "no-fencing": "is for tests only, and says that services can then run twice",
};
