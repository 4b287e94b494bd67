import type { ticketing } from "../../../client/index.ts";
import { type Signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { ShowFeed } from "../../box-office/show-feed.ts";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { Tick } from "@lockstep/web/page/controls/tick.tsx";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { act } from "../../tickets/office.ts";
import { typedCount } from "../typed-count.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import { readPercent } from "../price-rows.ts";
import { allVouchers } from "../../../client/whole-lists.ts";

type Voucher = ticketing.VoucherList["vouchers"][number];

/** Codes of a show that open a presale or reserved seats, or lower the price. */
export function Codes({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { showId } = feed.show;
  const [code, uses, discount, group] = [useSignal(""), useSignal("1"), useSignal(""), useSignal("")];
  const isPresale = useSignal(false);
  const vouchers: Signal<readonly Voucher[]> = useSignal([]);
  const load = async (): Promise<void> => {
    const list = await allVouchers(client.peek()!, showId);
    vouchers.value = list.filter(({ isWithdrawn }) => !isWithdrawn);
  };
  useEffect(() => void showingFailure("the codes", load()), [showId]);
  const submit = (): Promise<void> =>
    act(async () => {
      const discountPpm = readPercent(discount.peek());
      if (discountPpm === undefined) throw new Error("The discount is a percentage, such as 20.");
      const allocation =
        group.peek().trim() === "" ? {} : { allocation: typedCount("The allocation", group.peek()) };
      const terms = {
        usesMax: typedCount("The usage limit", uses.peek()),
        isPresale: isPresale.peek(),
        discountPpm,
        ...allocation,
      };
      await client
        .peek()!
        .command("ticketing.create-voucher", { showId, code: code.peek().trim(), ...terms });
      await load();
      const text = `Guests can use the code ${code.peek().trim().toUpperCase()}.`;
      code.value = "";
      uses.value = "1";
      discount.value = "";
      group.value = "";
      return text;
    });
  const withdraw = (ended: string): Promise<void> =>
    act(async () => {
      await client.peek()!.command("ticketing.withdraw-voucher", { showId, code: ended });
      await load();
      return `The code ${ended} is deactivated. Guests keep what they have bought with it.`;
    });
  return (
    <>
      <ul class="plain-list">
        {vouchers.value.map((voucher) => (
          <li key={voucher.code}>
            <b>{voucher.code}</b> {termsOf(voucher)}
            <ConfirmButton
              text="Deactivate"
              question="Deactivate it?"
              onConfirm={() => void withdraw(voucher.code)}
            />
          </li>
        ))}
      </ul>
      <form class="form-column" aria-label="Code" onSubmit={submitted(submit)}>
        <TextField label="New code" placeholder="FRIENDS" {...typedInto(code)} />
        <TextField label="Usage limit (guests)" {...typedInto(uses)} />
        <TextField label="Discount" unit="%" placeholder="0" {...typedInto(discount)} />
        <TextField label="Unlocks allocation" placeholder="none" {...typedInto(group)} />
        <Tick label="Presale access" value={isPresale} />
        <ActionButton type="submit" class="quiet" disabled={code.value.trim() === "" || !isOnline.value}>
          Create code
        </ActionButton>
      </form>
    </>
  );
}

function termsOf({ usedCount, usesMax, discountPpm = 0, isPresale, allocation }: Voucher): string {
  const parts = [
    `used by ${usedCount} of ${usesMax}`,
    discountPpm > 0 && `${discountPpm / 10_000} % off`,
    isPresale && "presale",
    allocation !== undefined && `allocation ${allocation}`,
  ];
  return parts.filter((part) => part !== false).join(" · ");
}
