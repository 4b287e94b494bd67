import type { FaultyLink, Place } from "./network.ts";

/**
 * Creates the input of `nft -f -` for one end of the links. All rules apply where packets arrive, as if the wire had
 * lost them. The whole table is replaced.
 *
 * @param table its name
 * @param addressOf returns the address that packets come from
 */
export function arrivalRules(
  table: string,
  to: Place,
  links: readonly FaultyLink[],
  addressOf: (place: Place) => string,
): string {
  const rules = links
    .filter((link) => link.to === to)
    .map((link) => {
      const source = `ip saddr ${addressOf(link.from)}`;
      if (link.isCut === true) return `${source} drop`;
      return `${source} numgen random mod 1000 < ${Math.round((link.loss ?? 0) * 1_000)} drop`;
    });
  return replaceTable(table, rules);
}

/** Creates rules that answer every TCP packet from these addresses with a reset. */
export function resetRules(table: string, sources: readonly string[]): string {
  return replaceTable(
    table,
    sources.map((source) => `ip saddr ${source} meta l4proto tcp reject with tcp reset`),
  );
}

export function noRules(table: string): string {
  return `table inet ${table}\ndelete table inet ${table}\n`;
}

function replaceTable(table: string, rules: readonly string[]): string {
  const chain = ["type filter hook input priority 0; policy accept;", ...rules];
  // Deleting a missing table fails, so it is created first.
  return `${noRules(table)}table inet ${table} {\n  chain arrivals {\n${chain.map((rule) => `    ${rule}\n`).join("")}  }\n}\n`;
}
