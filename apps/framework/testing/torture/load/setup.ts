import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { type Caller, Outcome } from "@lockstep/domain/contract/cluster-port";
import { encodeAccountsRequest } from "../../drawing/request-encoder.ts";
import { ACCOUNT, ACCOUNTS, ASSET, OPERATOR, ownerOf } from "./people.ts";
import type { ProductLoad } from "./script.ts";

const TIMEOUT_MS = 60_000;
const FUNDS = 1_000_000_000_000;
const REJECTED_TEMPLATE_ID = 65_535;

/** Sets up assets and accounts, then what the products need. @throws Error with the refused command */
export async function setUp(client: ClusterClient, products: readonly ProductLoad[]): Promise<void> {
  const messages = [...setupCommands(), ...products.flatMap(({ setup }) => setup)];
  for (const message of messages) await submit(client, OPERATOR, message);
}

export function submit(client: ClusterClient, caller: Caller, message: Uint8Array): Promise<void> {
  return new Promise((resolve, reject) => {
    const onAnswer = (_tag: number, outcome: Outcome, bytes: Uint8Array): void => {
      const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
      const isDone = outcome === Outcome.Replied && view.getUint16(2, true) !== REJECTED_TEMPLATE_ID;
      if (isDone) return resolve();
      reject(new Error(`the setup's ${message.join(" ")} had outcome ${outcome}: ${bytes.join(" ")}`));
    };
    client.submit(caller, message, { timeoutMs: TIMEOUT_MS }, { onAnswer }, 0);
  });
}

function setupCommands(): Uint8Array[] {
  const commands = ["BASE", "QUOTE"].map((code) =>
    encodeAccountsRequest("CreateAsset", { code, decimals: 2 }),
  );
  for (let accountId = 1; accountId <= ACCOUNTS; accountId++) {
    const { principalId } = ownerOf(accountId);
    commands.push(encodeAccountsRequest("OpenAccount", { ownerPrincipalId: principalId }));
  }
  for (const accountId of ACCOUNT.funded) {
    for (const assetId of [ASSET.base, ASSET.quote]) {
      commands.push(encodeAccountsRequest("Deposit", { accountId, assetId, amount: FUNDS }));
    }
  }
  return commands;
}
