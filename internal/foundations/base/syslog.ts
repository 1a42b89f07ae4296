const FACILITIES = "kern user mail daemon auth syslog lpr news uucp cron authpriv ftp".split(" ");
const LOCAL0 = 16;
export const DAEMON_FACILITY = 3;

/** syslog's number for the name of a facility; null when there is none such. */
export function syslogFacility(name: string): number | null {
  if (/^local[0-7]$/.test(name)) return LOCAL0 + Number(name.at(-1));
  return FACILITIES.includes(name) ? FACILITIES.indexOf(name) : null;
}
