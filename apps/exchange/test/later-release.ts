import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Contract } from "@lockstep/domain/contract/contract";
import { messagesOf } from "@lockstep/domain/contract/define-contract";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";

/** The quantity of an order, and the size of a party, that the later release rejects. */
export const UNLUCKY = 3;

export const nextVersionOf = ({ version }: Contract): number => version + 1;

/**
 * Edits a clone as a release does that adds a rule, a field, a command and a rejection to both products. It takes the next
 * version, ids and codes of each.
 */
export function makeLaterRelease(root: string): void {
  const edit = (file: string, from: string | RegExp, to: string): void => {
    const text = readFileSync(join(root, file), "utf8");
    if (text.replace(from, to) === text) throw new Error(`${file} does not have ${from}`);
    writeFileSync(join(root, file), text.replace(from, to));
  };

  for (const contract of [exchangeContract, ticketingContract]) {
    const { name, rejections, timers } = contract;
    const since = nextVersionOf(contract);
    const ids = [
      ...messagesOf(contract).map(([, , { id }]) => id),
      ...Object.values(timers).map(({ id }) => id),
    ];
    const id = Math.max(...ids, ...Object.values(contract.effects ?? {}).map((effect) => effect.id)) + 1;
    const code = Math.max(...Object.values(rejections).map((rejection) => rejection.code)) + 1;
    const commands = `Ping: { id: ${id}, since: ${since}, doc: "Answers.", roles: 0, fields: {}, reply: "Pong" }`;
    const replies = `Pong: { id: ${id + 1}, since: ${since}, doc: "The answer.", fields: {} }`;
    const file = `domain/${name}/${name}-contract.ts`;
    if (contract === exchangeContract) {
      edit(file, "commands: {", `$& ${commands},`);
      edit(file, "replies: {", `$& ${replies},`);
    } else {
      edit(file, /version: \d+/, `version: ${since}`);
      edit(file, "...joinParts(", `$& { commands: { ${commands} }, replies: { ${replies} } },`);
    }
    edit(file, "rejections: {", `$& Unlucky: { code: ${code}, doc: "That number is unlucky." },`);
    const service = `domain/${name}/${name}-service.ts`;
    edit(service, /^import /m, `import { encoders as later } from "./${name}-messages.ts";\n$&`);
    edit(service, "  onRestored(", "  onPing(_, context) { new later.Pong().reply(context); }\n\n$&");
    const numbers = "apps/framework/host/node/versions/taken-numbers.ts";
    edit(
      numbers,
      new RegExp(`(${name}: \\{\\s*versions: \\[[^\\]]*)([^}]*counts: )\\{[^}]*\\}`),
      `$1, ${since}$2ROOMY`,
    );
    if (contract === exchangeContract) {
      edit(
        numbers,
        "interface OwnNumbers",
        'const ROOMY = { messages: 1e4, fields: 1e4, "enum values": 1e4, rejections: 1e4 };\n$&',
      );
    }
  }

  const rule = (contract: Contract, count: string): string =>
    `if (context.version >= ${nextVersionOf(contract)} && ${count} === ${UNLUCKY}) return new Rejection(RejectionCode.Unlucky);`;
  const term = `luck: { since: ${nextVersionOf(exchangeContract)}, field: u32("a later term") },`;
  edit("domain/exchange/orders/order-terms.ts", /^\}\);$/m, `  ${term}\n$&`);
  edit(
    "domain/exchange/commands/order-admission.ts",
    "  const blocked =",
    `  ${rule(exchangeContract, "request.quantityLots")}\n$&`,
  );
  const field = `luck: { kind: "u32", doc: "a later field", optional: true, since: ${nextVersionOf(ticketingContract)} },`;
  edit(
    "domain/ticketing/holds/holds-part.ts",
    /(HoldBestAvailable: \{[^]*?)( +customFields: )/,
    `$1${field}\n$2`,
  );
  edit(
    "domain/ticketing/holds/hold-lifecycle.ts",
    /\n {2}holdBestAvailable\([^{]*\{\n/,
    `$&    ${rule(ticketingContract, "wanted.count")}\n`,
  );
}
