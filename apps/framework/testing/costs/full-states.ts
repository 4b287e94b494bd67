import type { Tested } from "../machine/tested.ts";
import type { MeasuredMachine } from "./measured-machine.ts";

/** A product's part of `npm run fuzz -- --costs`; its `testing/costs.ts` exports it as `costs`. */
export interface Costs {
  /** Name of the service that the full states are for. */
  readonly service: string;
  /** Each fills a new state up to its limits, and sends the requests that are most expensive then. */
  readonly fullStates: readonly ((machine: MeasuredMachine) => void)[];
  /** Services that are not part of the product's application, and get the largest requests, too. */
  readonly others?: readonly Tested[];
}

const PRINCIPALS = 10_000;

/** Opens four accounts with money in two assets. */
export function openAccounts(machine: MeasuredMachine): void {
  machine.given("CreateAsset", { code: "USD", decimals: 2 });
  machine.given("CreateAsset", { code: "BTC", decimals: 8 });
  for (const accountId of [1, 2, 3, 4]) {
    machine.given("OpenAccount", { accountId, ownerPrincipalId: 1 });
    for (const assetId of [1, 2]) machine.given("Deposit", { accountId, assetId, amount: 1e15 });
  }
}

/** Creates as many principals and keys as a page, or one principal, can have. */
export function playPrincipals(machine: MeasuredMachine): void {
  for (let nth = 0; nth < PRINCIPALS; nth++) {
    const principalId = 10 + nth;
    machine.send("CreatePrincipal", {
      principalId,
      roles: 1,
      name: `Name ${nth}`,
      subject: `subject ${nth}`,
    });
    machine.send("CreateApiKey", {
      principalId: 10,
      keyId: `key-${nth}`,
      encryptedSecret: new Uint8Array(60),
    });
  }
  machine.ask("Principals");
  machine.ask("PrincipalBySubject", { subject: `subject ${PRINCIPALS - 1}` });
  machine.ask("ApiKeys", { principalId: 10 });
  machine.send("RevokeAllApiKeys", { principalId: 10 });
}
