import { REJECTED_TEMPLATE_ID } from "@lockstep/domain/contract/contract";
import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { accepted, type DemoData } from "@lockstep/host/index";
import { customersExtension } from "../service/extension.ts";

const TRUSTED = 2;
const DELAY_S = 10;

/** Makes the developer a customer. A simulated bank holds the dollars, and a simulated provider the bitcoins. */
export async function fill(data: DemoData): Promise<void> {
  const { assets } = accepted(await data.accounts.assets({}));
  const btc = assets.find(({ code }) => code === "BTC")!.assetId;
  const shared = { feeAccountId: await data.revenueAccount(), delayS: DELAY_S };
  const bank = { iban: "DE89370400440532013000", holder: "Demo Exchange" };
  const commands: readonly (readonly [string, object])[] = [
    [
      "DefineLevel",
      {
        level: TRUSTED,
        name: "Professional",
        mayDeposit: true,
        mayTrade: true,
        mayWithdraw: true,
        isTrusted: true,
        limits: [],
      },
    ],
    [
      "EnrolCustomer",
      {
        accountId: await data.developerAccount(),
        name: "Developer",
        mail: "developer@example.org",
        level: TRUSTED,
      },
    ],
    ["SetFundingMethod", { ...shared, ...bank, assetId: data.usd, feeAmount: 1_00, minimumAmount: 10_00 }],
    ["SetFundingMethod", { ...shared, assetId: btc, feeAmount: 10_000, minimumAmount: 100_000 }],
  ];
  for (const [name, fields] of commands) await send(data.channel, name, fields);
  // A cluster that begins without debts has version 1 of the extension, which lacks this field.
  // @before accounts 6
  if ((await data.accounts.allDebts({})).template === "Rejected") return;
  await send(data.channel, "SetFundingMethod", { assetId: data.usd, hasPayoutProvider: true });
}

/** Does nothing in a cluster that begins with an earlier version, and so without the extension. */
async function send(channel: ClientChannel, name: string, fields: object): Promise<void> {
  const protocol = customersExtension.protocols[0]!;
  const buffer = new MessageBuffer();
  protocol.messages.find((each) => each.name === name)!.fromJson(fields, buffer);
  const reply = viewOf(await channel.request(protocol.contract.schemaId, buffer.copy()));
  if (reply.getUint16(2, true) !== REJECTED_TEMPLATE_ID) return;
  const { code } = protocol.at(reply, 0)!.toJson(reply, 0);
  if (code !== SystemRejection.UNKNOWN_SCHEMA) {
    throw new Error(`the demo's ${name} was rejected with code ${Number(code)}`);
  }
}
