/** A resource's id without the number of a clone's instance: `web` for `web:1`. */
export function withoutInstance(id: string): string {
  return id.replace(/:\d+$/, "");
}
