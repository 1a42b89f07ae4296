/** How ocf:muster:postgresql says that a disk is full. The value of its attribute `ID-disk-fills` is a folder and a share, as in `/db 100%`. */

export function fullDiskIn(
  name: string,
  value: string | null,
): { resource: string; folder: string } | null {
  const resource = /^(.+)-disk-fills$/.exec(name)?.[1];
  const folder = /^(.+) 100%$/.exec(value ?? "")?.[1];
  return resource === undefined || folder === undefined ? null : { resource, folder };
}
