export type Sample = [labels: Record<string, string | number | boolean>, value: number | boolean];

/** A family in Prometheus' text format. Of samples with equal labels the first counts: two would fail the scrape. */
export function metric(
  name: string,
  help: string,
  samples: Sample[],
  type: "gauge" | "counter" = "gauge",
): string {
  if (samples.length === 0) return "";
  const lines = [...Map.groupBy(samples, ([labels]) => labelText(labels))].map(
    ([labels, [first]]) => `${name}${labels} ${valueText(Number(first![1]))}\n`,
  );
  return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join("")}`;
}

function labelText(labels: Sample[0]): string {
  const pairs = Object.keys(labels)
    .sort()
    .map((name) => `${name}="${escaped(String(labels[name]))}"`);
  return pairs.length === 0 ? "" : `{${pairs.join(",")}}`;
}

function escaped(text: string): string {
  return text.replace(/["\\]/g, "\\$&").replaceAll("\n", "\\n");
}

function valueText(value: number): string {
  if (Math.abs(value) !== Infinity) return String(value);
  return value > 0 ? "+Inf" : "-Inf";
}
