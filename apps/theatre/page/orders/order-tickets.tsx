import { type LockstepClient, readTypedAmount } from "../../client/index.ts";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { typedInto } from "@lockstep/web/page/controls/bound.ts";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { ColumnHeads } from "@lockstep/web/page/controls/column-heads.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { readTyped } from "@lockstep/web/page/controls/typed-number.ts";
import { assets } from "@lockstep/web/page/session/reference-data.ts";
import { printTickets } from "../tickets/ticket-sheet.tsx";
import { ExchangeForm } from "./exchange-form.tsx";
import { grouped } from "./grouped.ts";
import { act, answer, isBusy, type LiveTicket, type OpenOrder, selectedIds } from "./open-order.ts";
import { money, ticketsText } from "./order-texts.ts";
import { placeText, showTitle, unless } from "./show-titles.ts";
import { partsOf, type RefundParts, refundText } from "./refund-text.ts";

type Row = Pick<LiveTicket, "ticketId" | "showId" | "price" | "sectionNumber" | "rowName" | "label"> & {
  readonly state: string;
  readonly isChangeable: boolean;
};

interface OrderTicketsProps {
  readonly order: OpenOrder;
  readonly assetId: number | undefined;
}

/** Tickets of an order by show, with the actions for the selected ones. */
export function OrderTickets({ order, assetId }: OrderTicketsProps): JSX.Element {
  const rows = rowsOf(order);
  const valid = order.live?.tickets.filter(({ status }) => status === "valid") ?? [];
  const selected = valid.filter(({ ticketId }) => selectedIds.value.has(ticketId));
  const toggle = (ticketId: string): void => {
    const ids = new Set(selectedIds.peek());
    if (!ids.delete(ticketId)) ids.add(ticketId);
    selectedIds.value = ids;
  };
  const selectAll = (): void => {
    selectedIds.value = new Set(
      selected.length === valid.length ? [] : valid.map(({ ticketId }) => ticketId),
    );
  };
  return (
    <section aria-label="Tickets">
      <h3>Tickets</h3>
      {[...grouped(rows, ({ showId }) => showId)].map(([showId, ofShow]) => (
        <table key={showId}>
          <caption>{showTitle(showId)}</caption>
          <ColumnHeads names={["Seat", "Ticket", "Status", "Price"]} />
          <tbody>
            {ofShow.map((row) => (
              <tr key={row.ticketId}>
                <td>
                  <label class="check">
                    <input
                      type="checkbox"
                      disabled={!row.isChangeable}
                      checked={row.isChangeable && selectedIds.value.has(row.ticketId)}
                      onChange={() => toggle(row.ticketId)}
                    />
                    {placeText(row)}
                  </label>
                </td>
                <td>{row.ticketId}</td>
                <td class={row.isChangeable ? "" : "dim"}>{row.state}</td>
                <td>{money(row.price, assetId)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      ))}
      {valid.length > 0 && (
        <Actions selected={selected} guest={order.live!.name} assetId={assetId}>
          <SmallButton onClick={selectAll}>
            {selected.length === valid.length ? "Select none" : "Select all"}
          </SmallButton>
        </Actions>
      )}
    </section>
  );
}

interface ActionsProps {
  readonly selected: readonly LiveTicket[];
  readonly guest: string;
  readonly assetId: number | undefined;
  readonly children: JSX.Element;
}

function Actions({ selected, guest, assetId, children }: ActionsProps): JSX.Element {
  const [form, fee] = [useSignal<"refund" | "exchange" | undefined>(undefined), useSignal("")];
  const isBarred = selected.length === 0 || isBusy.value;
  const areInside = selected.length > 0 && selected.every(({ isInside }) => isInside);
  const open = (name: "refund" | "exchange"): void => {
    [form.value, answer.value] = [form.peek() === name ? undefined : name, undefined];
  };
  const close = (isDone: boolean): void => {
    if (isDone) [form.value, fee.value] = [undefined, ""];
  };
  const print = (): Promise<void> =>
    printTickets(selected.map((ticket) => ({ ...ticket, place: placeText(ticket), guest })));
  return (
    <>
      <div class="button-row">
        {children}
        <SmallButton disabled={isBarred} onClick={() => void act((from) => admit(from, selected, areInside))}>
          {areInside ? "Check out" : "Admit"}
        </SmallButton>
        <SmallButton disabled={isBarred} onClick={() => void act(() => print().then(() => ""))}>
          Print
        </SmallButton>
        <SmallButton
          disabled={isBarred}
          aria-expanded={form.value === "exchange"}
          onClick={() => open("exchange")}
        >
          Exchange…
        </SmallButton>
        <SmallButton
          disabled={isBarred}
          aria-expanded={form.value === "refund"}
          onClick={() => open("refund")}
        >
          Refund…
        </SmallButton>
      </div>
      {selected.length > 0 && form.value === "exchange" && (
        <ExchangeForm
          key={selected.map(({ ticketId }) => ticketId).join()}
          tickets={selected}
          assetId={assetId}
          onEnd={close}
        />
      )}
      {selected.length > 0 && form.value === "refund" && (
        <div class="ticket-form" role="group" aria-label="Refund">
          <TextField
            label="Cancellation fee per ticket"
            placeholder="nothing"
            inputMode="decimal"
            {...typedInto(fee)}
          />
          {selected.some(({ feeAmount }) => feeAmount > 0) && (
            <p class="dim">The booking fee is refunded only for a cancelled show.</p>
          )}
          {selected.some(({ isGift }) => isGift) && (
            <p class="warning">The refund for a gift goes to the person who paid.</p>
          )}
          {selected.some(({ isSubscription }) => isSubscription) && (
            <p class="warning">This is part of a subscription. Its other tickets keep their discount.</p>
          )}
          <ConfirmButton
            text={`Refund ${ticketsText(selected.length)}`}
            question="Refund, and put back on sale?"
            disabled={isBarred}
            onConfirm={() => void act((from) => refund(from, selected, fee.peek(), assetId)).then(close)}
          />
        </div>
      )}
    </>
  );
}

/** Joins the tickets in memory with those that only the history has. */
function rowsOf({ live, record }: OpenOrder): Row[] {
  const present = (live?.tickets ?? []).map((ticket): Row => {
    const isChangeable = ticket.status === "valid";
    return {
      ...ticket,
      isChangeable,
      state: isChangeable ? (ticket.isInside ? "admitted" : "valid") : "refunded",
    };
  });
  const presentIds = new Set(present.map(({ ticketId }) => ticketId));
  const former = (record?.tickets ?? [])
    .filter(({ ticketId }) => !presentIds.has(ticketId))
    .map((ticket): Row => {
      const state = ticket.isTransferred ? "transferred" : ticket.status === "valid" ? "past" : "refunded";
      return { ...ticket, isChangeable: false, state };
    });
  return [...present, ...former].toSorted((one, other) => Number(one.ticketId) - Number(other.ticketId));
}

async function admit(
  from: LockstepClient,
  tickets: readonly LiveTicket[],
  areLeaving: boolean,
): Promise<string> {
  const moving = tickets.filter(({ isInside }) => isInside === areLeaving);
  for (const { ticketId } of moving) {
    await from.command(areLeaving ? "ticketing.check-out" : "ticketing.check-in", { ticketId });
  }
  return `${ticketsText(moving.length)} ${areLeaving ? "checked out" : "admitted"}.`;
}

/** Refunds tickets, with a command for each show and payment method. @returns what the clerk has to pay, and how */
async function refund(
  from: LockstepClient,
  tickets: readonly LiveTicket[],
  typedFee: string,
  assetId: number | undefined,
): Promise<string> {
  const keptAmount = readFee(typedFee, assetId);
  const parts: RefundParts[number][] = [];
  const take = async (some: readonly LiveTicket[]): Promise<true> => {
    const fields = { keptAmount, tickets: some.map(({ ticketId }) => ({ ticketId })) };
    parts.push(...partsOf(await from.command("ticketing.return-tickets", fields)));
    return true;
  };
  const done = (): string => refundText(parts, assetId);
  try {
    for (const alike of grouped(
      tickets,
      ({ showId, sectionNumber }) => `${showId} ${sectionNumber}`,
    ).values()) {
      if (await take(alike).catch(unless("NOT_ONE_PURCHASE"))) continue;
      for (const ticket of alike) await take([ticket]);
    }
  } catch (error) {
    // The clerk has to pay what was refunded before the refusal.
    throw new Error(`${done()} ${(error as Error).message}`.trim(), { cause: error });
  }
  return done();
}

function readFee(typed: string, assetId: number | undefined): number {
  const asset = assets.peek().get(assetId ?? 0);
  if (typed.trim() === "" || asset === undefined) return 0;
  try {
    return readTyped(typed, (text) => readTypedAmount(asset, text));
  } catch (error) {
    throw new Error(`The cancellation fee ${(error as Error).message}.`, { cause: error });
  }
}
