/** Settings of the original daemons that change what a cluster does, or whom it trusts, and that ours lack. */
const UNHEEDED = [
  ...["PCMK_fail_fast", "PCMK_remote_pid1"],
  "PCMK_schema_directory",
  ...["PCMK_ca_file", "PCMK_cert_file", "PCMK_crl_file", "PCMK_key_file", "PCMK_tls_priorities"],
  "SBD_DEVICE",
];

/** A line for the log for each of them that is set: nobody shall rely on one unawares. */
export function unheededVariables(variables: Record<string, string | undefined>): string[] {
  return UNHEEDED.filter((name) => (variables[name] ?? "") !== "").map(
    (name) => `${name} is set, but has no effect on this daemon`,
  );
}
