// Types with which handlers are written apart from the declaration, and the steps that all of them share.
import type { Searching } from "@lockstep/domain/contract/services/declaration/text-search";
import {
  type Acting,
  type Asking,
  type CommandContext,
  type Fields,
  type FieldValues,
  type QueryContext,
  type Refusal,
  Role,
} from "@lockstep/host/index";
import type { effectFields, enums, events, rejections, state, timerFields, uses } from "./model.ts";
import type { ProductRequests } from "./product.ts";

type Used = (typeof uses)[number];
type EventFields = { readonly [Name in keyof typeof events]: (typeof events)[Name]["fields"] };

export type Values<Of> = FieldValues<typeof enums, Of>;
export type Row<Table extends keyof typeof state> = Values<(typeof state)[Table]["fields"]>;

export interface Reading
  extends QueryContext<typeof state, typeof rejections, typeof enums>, Asking<ProductRequests, Used> {}
export interface Writing
  extends
    CommandContext<
      typeof state,
      EventFields,
      typeof timerFields,
      "PendingDepositExpires" | "EntryTextsExpire" | keyof typeof timerFields,
      typeof rejections,
      typeof enums,
      keyof typeof effectFields,
      typeof effectFields
    >,
    Acting<ProductRequests, Used> {}
/** What every handler has. */
export type Looking = Pick<Reading, "state" | "ask" | "version" | "now">;
/** What after-hooks have, too. */
export type Changing = Omit<Writing, "nextId" | "random" | "reject">;

export interface Handler<Sent, Replied, Context, Later = never> {
  readonly doc: string;
  readonly roles?: number;
  readonly movesMoney?: boolean;
  readonly fields: Sent;
  readonly reply?: Replied;
  handle(
    fields: Values<Sent>,
    context: Context,
  ): Refusal | Later | (keyof Values<Replied> extends never ? void | undefined : Values<Replied>);
}

export const command = <const Sent extends Fields, const Replied extends Fields = {}>(
  handler: Handler<Sent, Replied, Writing>,
): Handler<Sent, Replied, Writing> => handler;
export const query = <const Sent extends Fields, const Replied extends Fields>(
  handler: Handler<Sent, Replied, Reading, Searching<Values<Replied>, Reading>>,
): Handler<Sent, Replied, Reading, Searching<Values<Replied>, Reading>> => handler;

/** Marks a decision of staff. The key of a payment system, which may only move money, cannot make it. */
export const BY_STAFF = { roles: Role.Operator, movesMoney: false } as const;
/** Marks a command that only a gateway sends, after a check that the log cannot make. */
export const BY_GATEWAY = { roles: Role.Gateway } as const;

/** Records an action with its caller. @param accountId 0 if it concerns no customer */
export function record(
  { publish, principalId }: Changing,
  accountId: number,
  action: string,
  note: string = "",
): void {
  publish("Acted", { accountId, principalId, action, note });
}

export function assetOf(
  { ask }: Pick<Reading, "ask">,
  assetId: number,
): { readonly code: string; readonly decimals: number } | undefined {
  const { assets } = ask("accounts.assets", { afterId: Math.max(0, assetId - 1), pageSize: 1 });
  return assets.find((each) => each.assetId === assetId);
}
