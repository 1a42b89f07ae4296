/** Options of every command of pcs, or of many: as written, and what they do. */
export const PCS_OPTIONS: readonly [string, string][] = [
  ["-h, --help", "Prints the general help, or that of the given command."],
  ["-f FILE", "Works on the CIB in FILE and leaves the running cluster alone."],
  ["--corosync_conf=FILE", "Works on that corosync.conf and leaves this machine's alone."],
  ["--dry-run", "Shows what a change would do, and changes nothing."],
  ["--force", "Overrides a failed check, where the error message offers that."],
  ["--skip-offline", "Continues even if some nodes do not answer."],
  ["--request-timeout=SECONDS", "How long to wait for another node (60)."],
  ["--wait[=SECONDS]", "Waits until the cluster has finished the actions that the change causes."],
  ["--output-format=text|json|cmd", "How configuration is printed, where a command offers it."],
  ["--debug", "Prints more details."],
  ["--version [--full]", "Prints the version, and what this pcs is capable of."],
  ["--fullhelp", "Prints the help of every command."],
];
