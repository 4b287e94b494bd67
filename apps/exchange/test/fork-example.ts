import { readFileSync } from "node:fs";

/** Returns the section of a product's README that adds a rule, a field, a command and a rejection to a fork. */
export const forkExampleIn = (readme: string): string =>
  /^## Change it in a fork$[^]*?(?=^## |(?![^]))/m.exec(readFileSync(readme, "utf8"))![0];
