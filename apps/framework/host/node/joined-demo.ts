import { AccessClient, Roles } from "@lockstep/domain/access/access-messages";
import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import type { Demo } from "../application.ts";
import { accepted } from "../cluster-channel.ts";
import { BOTS_PRINCIPAL_ID, DemoData, type FeatureDemo, HOUSE_PRINCIPAL_ID } from "../ports/demo-data.ts";
import { DEVELOPER_PRINCIPAL_ID } from "./developer.ts";

const DEVELOPER_NAME = "Developer";

/** Joins the parts of an application's features, in their order. */
export function demoOf(parts: readonly FeatureDemo[]): Demo {
  const last = parts.findLast((part) => part.isComplete !== undefined);
  const bots = parts.flatMap((part) => part.bots ?? []);
  return {
    isThere: async (channel) => (await last?.isComplete?.(channel)) === true || (await hasOtherUses(channel)),
    async fill(channel, nowUs) {
      if (!(await createPrincipals(channel, bots[0]?.name))) {
        console.warn(
          "The demo data is incomplete, because an earlier start was interrupted. For a complete demo, start with another --data.",
        );
        return;
      }
      const usd = accepted(await new AccountsClient(channel).createAsset({ code: "USD", decimals: 2 }));
      const data = new DemoData(channel, nowUs, usd.assetId);
      for (const part of parts) await part.fill(data);
    },
    program: bots.map(({ program }) => program),
  };
}

/** True if the log has assets or principals of its own. */
async function hasOtherUses(channel: ClientChannel): Promise<boolean> {
  const access = new AccessClient(channel);
  const { principals } = accepted(await access.principals({}));
  const { assets } = accepted(await new AccountsClient(channel).assets({}));
  // The demo begins with the developer's principal. It is read last, because another node may begin between two queries.
  const first = await access.principal({ principalId: DEVELOPER_PRINCIPAL_ID });
  if (first.template !== "Rejected") return first.name !== DEVELOPER_NAME;
  return principals.length + assets.length > 0;
}

/** @returns false if the cluster no longer remembers these commands of an earlier start, so the demo cannot continue */
async function createPrincipals(channel: ClientChannel, botsName: string | undefined): Promise<boolean> {
  const everything = Roles.Trader | Roles.MarketMaker | Roles.Operator | Roles.Viewer;
  const people = [
    { principalId: DEVELOPER_PRINCIPAL_ID, roles: everything, name: DEVELOPER_NAME },
    { principalId: HOUSE_PRINCIPAL_ID, roles: Roles.MarketMaker, name: "House" },
    ...(botsName === undefined
      ? []
      : [{ principalId: BOTS_PRINCIPAL_ID, roles: Roles.MarketMaker, name: botsName }]),
  ];
  const access = new AccessClient(channel);
  for (const person of people) {
    if ((await access.createPrincipal({ ...person, subject: "" })).template === "Rejected") return false;
  }
  return true;
}
