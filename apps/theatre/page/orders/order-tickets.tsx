import type { LockstepClient } from "../../client/index.ts";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { ColumnHeads } from "@lockstep/web/page/controls/column-heads.tsx";
import { printTickets } from "../tickets/ticket-sheet.tsx";
import { familiesOf, withAddOns } from "../box-office/products/add-ons.ts";
import { answersText } from "../box-office/products/answers.ts";
import { AnswersForm } from "./answers-form.tsx";
import { ExchangeForm } from "./exchange-form.tsx";
import { grouped } from "./grouped.ts";
import {
  act,
  answer,
  isBusy,
  type LiveTicket,
  type OpenOrder,
  questionsOf,
  selectedIds,
} from "./open-order.ts";
import { money, ticketsText } from "./order-texts.ts";
import { RefundForm } from "./refund-form.tsx";
import { isCancelled, placeText, showTitle } from "./show-titles.ts";

type Row = Pick<
  LiveTicket,
  "ticketId" | "showId" | "price" | "sectionNumber" | "rowName" | "label" | "productName" | "parentTicketId"
> & {
  readonly answerText: string;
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
          <caption>
            {showTitle(showId)}
            {isCancelled(showId) && " (cancelled)"}
          </caption>
          <ColumnHeads
            names={[
              ofShow.some(({ productName }) => productName !== "") ? "Product" : "Seat",
              "Ticket",
              "Status",
              "Price",
            ]}
          />
          <tbody>
            {familiesOf(ofShow)
              .flat()
              .map((row) => (
                <tr key={row.ticketId}>
                  <td
                    class={`${row.productName || row.answerText ? "product-name" : ""} ${row.parentTicketId === undefined ? "" : "add-on"}`}
                  >
                    <label class="check">
                      <input
                        type="checkbox"
                        disabled={!row.isChangeable}
                        checked={row.isChangeable && selectedIds.value.has(row.ticketId)}
                        onChange={() => toggle(row.ticketId)}
                      />
                      {placeText(row)}
                    </label>
                    {row.answerText !== "" && <div class="dim">{row.answerText}</div>}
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
        <Actions selected={selected} valid={valid} guest={order.live!.name} assetId={assetId}>
          <SmallButton onClick={selectAll}>
            {selected.length === valid.length ? "Select none" : "Select all"}
          </SmallButton>
        </Actions>
      )}
    </section>
  );
}

type FormName = "refund" | "exchange" | "answers";

interface ActionsProps {
  readonly selected: readonly LiveTicket[];
  readonly valid: readonly LiveTicket[];
  readonly guest: string;
  readonly assetId: number | undefined;
  readonly children: JSX.Element;
}

function Actions({ selected, valid, guest, assetId, children }: ActionsProps): JSX.Element {
  const form = useSignal<FormName | undefined>(undefined);
  const isBarred = selected.length === 0 || isBusy.value;
  // An add-on that is selected with its ticket is neither admitted nor exchanged by itself.
  const heads = familiesOf(selected).map(([head]) => head!);
  const areInside = heads.length > 0 && heads.every(({ isInside }) => isInside);
  const asked = selected.filter((ticket) => questionsOf(ticket).length > 0);
  const refunded = withAddOns(selected, valid);
  const open = (name: FormName): void => {
    [form.value, answer.value] = [form.peek() === name ? undefined : name, undefined];
  };
  const close = (isDone: boolean): void => {
    if (isDone) form.value = undefined;
  };
  const print = (): Promise<void> =>
    printTickets(selected.map((ticket) => ({ ...ticket, place: placeText(ticket), guest })));
  return (
    <>
      <div class="button-row">
        {children}
        <SmallButton
          disabled={isBarred || selected.some(({ showId }) => isCancelled(showId))}
          onClick={() => void act((from) => admit(from, heads, areInside))}
        >
          {areInside ? "Check out" : "Admit"}
        </SmallButton>
        <SmallButton disabled={isBarred} onClick={() => void act(() => print().then(() => ""))}>
          Print
        </SmallButton>
        {valid.some((ticket) => questionsOf(ticket).length > 0) && (
          <SmallButton
            disabled={isBarred || asked.length === 0}
            aria-expanded={form.value === "answers"}
            onClick={() => open("answers")}
          >
            Edit answers…
          </SmallButton>
        )}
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
      {asked.length > 0 && form.value === "answers" && <AnswersForm tickets={asked} onEnd={close} />}
      {selected.length > 0 && form.value === "exchange" && (
        <ExchangeForm
          key={selected.map(({ ticketId }) => ticketId).join()}
          tickets={heads}
          assetId={assetId}
          onEnd={close}
        />
      )}
      {selected.length > 0 && form.value === "refund" && (
        <RefundForm tickets={refunded} assetId={assetId} onEnd={close} />
      )}
    </>
  );
}

/** Joins the tickets in memory with those that only the history has. */
function rowsOf({ live, record }: OpenOrder): Row[] {
  const present = (live?.tickets ?? []).map((ticket): Row => {
    const isChangeable = ticket.status === "valid";
    const validState = isCancelled(ticket.showId) ? "to refund" : ticket.isInside ? "admitted" : "valid";
    return {
      ...ticket,
      answerText: answersText(questionsOf(ticket), ticket.answers),
      isChangeable,
      state: isChangeable ? validState : "refunded",
    };
  });
  const presentIds = new Set(present.map(({ ticketId }) => ticketId));
  const former = (record?.tickets ?? [])
    .filter(({ ticketId }) => !presentIds.has(ticketId))
    .map((ticket): Row => {
      const state = ticket.isTransferred ? "transferred" : ticket.status === "valid" ? "past" : "refunded";
      return { ...ticket, answerText: "", isChangeable: false, state };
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
