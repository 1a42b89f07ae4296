/** Whether a text on standard error begins as an error, a warning or a hint does. All else there is progress. */
export function isComplaint(text: string): boolean {
  return /^(Error|Warning|Deprecation Warning|Hint)\b/.test(text);
}
