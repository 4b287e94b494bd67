import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { accessContract } from "@lockstep/domain/access/access-contract";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { generateApplicationTypes } from "@lockstep/domain/contract/generator/json-types";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeHistoryContract } from "@lockstep/domain/exchange/exchange-history-contract";
import { positionsContract } from "@lockstep/domain/exchange/positions/positions-contract";
import { statementContract } from "@lockstep/domain/accounts/statement/statement-contract";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingHistoryContract } from "@lockstep/domain/ticketing/ticketing-history-contract";
import { repositoryRoot } from "../application-folder.ts";

/**
 * Build step of `npm pack -w @lockstep/client`, whose package comes without the domain. It writes the types of messages out into
 * `dist/types`, because there are no contracts to infer them from, and copies the modules of the domain that the client runs,
 * which import nothing themselves.
 */
const compiled = join(repositoryRoot, "apps/client/dist");
const output = join(compiled, "types");
const contracts = [
  accessContract,
  accountsContract,
  exchangeContract,
  exchangeHistoryContract,
  positionsContract,
  statementContract,
  ticketingContract,
  ticketingHistoryContract,
];

rmSync(output, { recursive: true, force: true });
const files = readdirSync(compiled, { recursive: true, encoding: "utf8" }).filter(
  (path) => !/^(examples|messages)\b/.test(path),
);
for (const file of files.filter((path) => path.endsWith(".d.ts"))) {
  cpSync(join(compiled, file), join(output, file));
}
writeFileSync(join(output, "lockstep-api.d.ts"), generateApplicationTypes(contracts, "LockstepApi"));

for (const file of files.filter((path) => path.endsWith(".js"))) {
  const source = readFileSync(join(compiled, file), "utf8");
  const standalone = source.replaceAll(
    /(?<=from ")@lockstep\/domain\/([^"]+)/g,
    (_specifier, module: string) => {
      const copy = `${basename(module)}.js`;
      cpSync(join(repositoryRoot, "domain/dist", `${module}.js`), join(compiled, dirname(file), copy));
      return `./${copy}`;
    },
  );
  if (standalone !== source) writeFileSync(join(compiled, file), standalone);
}
rmSync(join(compiled, "tsconfig.tsbuildinfo"), { force: true }); // The next build of the clone writes these modules again.
