// The functions of the effects that send emails. They look the address up for each attempt, so a retry never goes to a removed one.
import { writeDecimal } from "@lockstep/gateway/client/units/decimals";
import { type EffectCall, EffectFailed } from "@lockstep/host/index";
import type { Values } from "./handlers.ts";
import type { effectFields } from "./model.ts";

const TEXTS = {
  requested: [
    "Withdrawal requested",
    "A withdrawal of AMOUNT was requested from your account. The Wallet screen shows its destination.\n\nIf you did not request it, remove that destination, revoke your API keys, sign out on all devices, and contact us at once.",
  ],
  stopped: [
    "Withdrawal not paid",
    "Your withdrawal of AMOUNT was cancelled or has failed. The money is back in your account, with any fee. The Wallet screen has the details.",
  ],
  returned: [
    "Withdrawal returned",
    "Your withdrawal of AMOUNT was returned to us, and is back in your account. Check the destination before you try again.",
  ],
  recalled: [
    "Deposit reversed",
    "A payment of AMOUNT to your account was recalled or reversed. If your balance did not cover it, the Wallet screen shows what you owe, and how to pay it.",
  ],
  blocked: [
    "Your account is blocked",
    "You cannot trade or withdraw at present. The Wallet screen shows what to do; otherwise, please contact us.",
  ],
  closed: ["Your account is closed", "We have closed your account. Please send no more deposits."],
} as const;
export type Topic = keyof typeof TEXTS;

export async function notifyCustomer(
  { principalId, topic, assetId, amount }: Values<typeof effectFields.NotifyCustomer>,
  call: EffectCall,
): Promise<void> {
  const to = await addressOf(principalId, call);
  if (to === undefined) return;
  const [subject, text] = TEXTS[topic as Topic];
  const money = assetId === 0 ? "" : await amountText(assetId, amount, call);
  await call.sendEmail({ to, subject, text: `${text.replace("AMOUNT", () => money)}\n` });
}

export async function announceDestination(
  { mail, principalId, assetCode, address, delayS }: Values<typeof effectFields.AnnounceDestination>,
  call: EffectCall,
): Promise<void> {
  const to = principalId === undefined ? mail : await addressOf(principalId, call);
  if (to === undefined) throw new EffectFailed("the customer has no email address");
  const wait =
    delayS >= 7_200
      ? `${Math.floor(delayS / 3_600)} hours`
      : delayS >= 120
        ? `${Math.floor(delayS / 60)} minutes`
        : `${delayS} seconds`;
  const text = `A destination for ${assetCode} withdrawals was added to your account:

${address}

It can be used ${delayS === 0 ? "now" : `in ${wait}`}. If you did not add it, remove it on the Wallet screen, sign out on all devices, and contact us.
`;
  await call.sendEmail({ to, subject: "New withdrawal destination", text });
}

async function addressOf(principalId: number, { query }: EffectCall): Promise<string | undefined> {
  const { addresses } = await query<{ addresses: { mail: string }[] }>("access.notice-addresses", {
    principals: [{ principalId }],
  });
  return addresses.at(0)?.mail;
}

async function amountText(assetId: number, amount: number, { query }: EffectCall): Promise<string> {
  const { assets } = await query<{ assets: { assetId: number; code: string; decimals: number }[] }>(
    "accounts.assets",
    { afterId: assetId - 1, pageSize: 1 },
  );
  const { code = "units of a retired asset", decimals = 0 } =
    assets.find((each) => each.assetId === assetId) ?? {};
  return `${writeDecimal(amount, decimals)} ${code}`;
}
