/** Which paths can be a service's settings, judged by their names alone. */

/** What makes a machine itself, or is made anew on each. No service counts these, whoever names them. */
const MACHINES_OWN = [
  /^\/(boot|dev|proc|run|sys)(\/|$)/,
  /\/\.(ssh|gnupg)(\/|$)/,
  /^\/var\/lib\/(corosync|muster|pacemaker|pcsd)(\/|$)/,
  /^\/etc\/(corosync|pacemaker|muster\/(rolling|smtp-password))(\/|$)/,
  /^\/etc\/(default|sysconfig)\/(corosync|pacemaker|pcsd|sbd)$/,
  /^\/etc\/(passwd|g?shadow|group|sub[ug]id|sudoers|security|polkit-1|nsswitch)\b/,
  /^\/etc\/(hostname|hosts|machine-id|localtime|resolv\.conf|fstab|crypttab|mtab|krb5\.keytab)$/,
  /^\/etc\/(network|netplan|NetworkManager|systemd\/network|sysconfig\/network[\w-]*)(\/|$)/,
  /^\/etc\/(apt|cron(tab|\.\w+)|iscsi|ld\.so\.[\w.]+|lvm|modprobe\.d|profile(\.d)?|udev)(\/|$)/,
  /^\/etc\/ssh\/ssh_host_/,
  /^\/etc\/(pki\/ca-trust\/|(ssl|pki\/tls)\/(certs\/)?ca-(certificates|bundle)\.)/,
  // The installation makes these for the tools of that machine. Another node's copy would lock them out.
  /\/(rndc\.key|debian\.cnf|unbound_(control|server)\.\w+)$/,
];

/** Folders in which many programs have their files. */
const COMMON_FOLDER =
  /^(\/[^/]*|\/(usr\/local(\/etc)?|var\/[^/]+|home\/[^/]+)|\/etc\/(alternatives|apparmor\.d|default|init\.d|letsencrypt(\/live|\/archive)?|logrotate\.d|muster(\/[^/]+s)?|pam\.d|sysconfig|systemd(\/system)?|(ssl|pki(\/tls)?)(\/certs|\/private)?))$/;

/** What packages bring, and what programs write while they run. */
const NOT_EDITED =
  /^\/(s?bin|lib\w*|tmp|usr(?!\/local\/etc\/)|var\/(backups|cache|lock|log|run|spool|tmp))(\/|$)/;

/** What editors, package managers and the programs themselves leave beside the settings. */
const LEFTOVER = [
  /~$|^\.?#|^\..*\.sw[a-p]$|^\.(git|hg|svn|DS_Store)$|^__pycache__$/,
  /\.(rej|save|tmp|dpkg-\w+|ucf-\w+|rpm\w+|jbk|jnl|signed|pyc|lock|log|pid|muster-new)$/,
];

/** What an administrator adds to the name of a copy. */
const COPY = /[._-](bak|backup|old|orig)([._-]?\d[\d_T:.-]*)?$|[._-]20\d\d-?\d\d-?\d\d[\d_T:.-]*$/i;

const SETTINGS_TYPE = /\.(conf|cfg|cnf|cf|ini|toml|ya?ml|properties|env|key|p12|pfx|jks|d)$/;
const CERTIFICATE_TYPE = /\.(pem|crt|cer)$/;

export function isMachinesOwn(path: string): boolean {
  return MACHINES_OWN.some((pattern) => pattern.test(path));
}

/** A package's folder for the applications that an administrator installs. They are compared, and are no data. */
export function isDeployed(path: string): boolean {
  return /^\/var\/lib\/tomcat\d*\/webapps$/.test(path);
}

export function isCommonFolder(path: string): boolean {
  return COMMON_FOLDER.test(path);
}

export function isNeverEdited(path: string): boolean {
  return NOT_EDITED.test(path);
}

export function isLeftover(name: string): boolean {
  return LEFTOVER.some((pattern) => pattern.test(name));
}

/**
 * A site can be called `nas-backup`, so such a name is a copy only `beside` its original, or if the rest of it is that
 * of a settings file, as in `site.conf.old`. Without `beside`, this tells whether it could be one.
 */
export function isCopyOf(name: string, beside?: ReadonlySet<string>): boolean {
  const original = name.replace(COPY, "");
  if (original === name) return false;
  const hasType = SETTINGS_TYPE.test(original) || CERTIFICATE_TYPE.test(original);
  return hasType || (beside?.has(original) ?? true) || isCopyOf(original, beside);
}

/** The file from which one such as `aliases.db` is made, if a file of that name exists. */
export function sourceOf(path: string): string | undefined {
  return /^(.+)\.(db|lmdb|cdb)$/.exec(path)?.[1];
}

export function generatedFrom(path: string): string[] {
  return ["db", "lmdb", "cdb"].map((type) => `${path}.${type}`);
}

export function folderOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/")) || "/";
}

/** The path itself, and then each folder above it but the root. */
export function ancestryOf(path: string): string[] {
  const all: string[] = [];
  for (let at = path; at.length > 1; at = folderOf(at)) all.push(at);
  return all;
}

/** Absolute, and without `.`, `..`, an empty part or a control character. */
export function isPlainPath(path: string): boolean {
  return /^(\/(?!\.\.?(\/|$))[^/\p{Cc}]+)+$/u.test(path);
}

/** Without what only spells it differently, such as a slash at the end. */
export function plainPath(path: string): string {
  return path.replace(/\/(\.?\/)+/g, "/").replace(/(?<=.)\/\.?$/, "");
}

/** Whether a path that a setting or a command line names is a further setting, and no data, log or program. */
export function looksLikeSetting(path: string): boolean {
  if (/^(\/usr\/local)?\/etc\//.test(path) || CERTIFICATE_TYPE.test(path)) return true;
  // Below /var, programs write such files themselves.
  return SETTINGS_TYPE.test(path) && !path.startsWith("/var/");
}

const QUOTED_PATH = /"(\/[^"\n]* [^"\n]*\.\w+)"/g;
const PATH = /(?<=^|[\s"'=:,<([@]|=-)(\/[^\s"'`;,:|<>(){}=*?[\]$%\\#]+)([*?[$%{])?/gm;

/** The settings that a text names. A pattern, such as `/etc/shop/*.conf`, names its folder. */
export function pathsNamedIn(text: string): string[] {
  const live = text
    .replace(/<!--.{0,20000}?-->/gs, "")
    .replace(/^[ \t]*(#|;|\/\/).*|[ \t]#.*/gm, "")
    .replaceAll("file://", " ");
  const paths = [...live.matchAll(QUOTED_PATH), ...live.matchAll(PATH)].map(([, path, pattern]) =>
    plainPath(pattern === undefined ? path! : folderOf(path!)),
  );
  return [...new Set(paths)].filter((path) => isPlainPath(path) && looksLikeSetting(path));
}

/** A site that is not enabled, or an example: what it names is not in use. */
export function isSample(path: string): boolean {
  return /-available\/|\/snakeoil\.conf$|\.(dist|example|proto|sample)$/.test(path);
}

/** Where the administrator would put the files of a unit, whether or not they exist. */
export function usualPathsOf(unit: string): string[] {
  const stem = unit.replace(/(@.*)?\.\w+$/, "");
  const units = [unit, unit.replace(/@.*\./, "@.")];
  return [
    ...units.flatMap((name) => [`/etc/systemd/system/${name}`, `/etc/systemd/system/${name}.d`]),
    ...["", ".conf", ".d"].map((end) => `/etc/${stem}${end}`),
    ...["default", "sysconfig"].map((folder) => `/etc/${folder}/${stem}`),
  ];
}

/**
 * The settings that a package has brought. It also has files in the folders of others, such as /etc/logrotate.d or
 * /etc/ppp. So a folder is its own only if its name begins or ends like the package's name, or has one of its main files.
 */
export function packagedPathsOf(names: readonly string[], paths: readonly string[]): string[] {
  const isRelated = (folder: string): boolean => {
    const word = folder.replace(/\.d$/, "").toLowerCase();
    return names.some(
      (name) => name.startsWith(word) || name.endsWith(word) || word.startsWith(name),
    );
  };
  const below = paths.flatMap((path) =>
    path.startsWith("/etc/") ? [path.split("/").slice(2)] : [],
  );
  const own = [...Map.groupBy(below, ([top]) => top!)].flatMap(([top, entries]) => {
    const inner = entries.flatMap(([, name, ...rest]) => (name && rest.length === 0 ? name : []));
    if (/^(default|sysconfig|pam\.d)$/.test(top)) return inner.map((name) => `${top}/${name}`);
    // Red Hat's MariaDB has its files in my.cnf.d, and another package has the my.cnf that includes them.
    const type = /(\.(conf|cfg|cnf))\.d$/.exec(top)?.[1];
    if (type && inner.some((name) => name.endsWith(type))) return [top, top.slice(0, -2)];
    const isFile = entries.every(({ length }) => length === 1) && !top.endsWith(".d");
    const hasMainFile = !top.endsWith(".d") && inner.some((name) => /\.(conf|cfg|cnf)$/.test(name));
    return isFile || hasMainFile || isRelated(top) ? top : [];
  });
  return [...new Set(own)].map((name) => `/etc/${name}`);
}
