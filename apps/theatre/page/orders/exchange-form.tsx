import type { LockstepClient } from "../../client/index.ts";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { chosenInto, submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import { type Hall, knownHalls, seatsOf } from "../box-office/hall/hall.ts";
import { comingShows, shows } from "../box-office/show-feed.ts";
import { grouped } from "./grouped.ts";
import { act, isBusy, type LiveTicket } from "./open-order.ts";
import { money, ticketsText } from "./order-texts.ts";
import { showTitle } from "./show-titles.ts";
import { refundText } from "./refund-text.ts";

interface ExchangeFormProps {
  readonly tickets: readonly LiveTicket[];
  readonly assetId: number | undefined;
  readonly onEnd: (isDone: boolean) => void;
}

/** Largest hall whose free seats the form lists. */
const LISTED_SEATS_MAX = 3_000;
const SEATED = 0;

/** Form that exchanges tickets in two steps: the clerk names the new seats, and then confirms the difference in price. */
export function ExchangeForm({ tickets, assetId, onEnd }: ExchangeFormProps): JSX.Element {
  const [showId, area, seatNames] = [useSignal(tickets[0]!.showId), useSignal(SEATED), useSignal("")];
  const [free, complaint] = [useSignal<readonly string[]>([]), useSignal("")];
  /** Amount that the guest pays in addition; negative for a refund. */
  const difference = useSignal<number | undefined>(undefined);
  const hall = knownHalls.value.get(shows.value.find((show) => show.showId === showId.value)?.chartId ?? 0);
  const areas = hall?.sections.filter(({ capacity }) => capacity > 0) ?? [];
  const sectionNumber = (
    areas.find(({ number }) => number === area.value) ?? (hall?.seatCount === 0 ? areas[0] : undefined)
  )?.number;
  const complain = (error: unknown): void => void (complaint.value = (error as Error).message);
  useEffect(
    () => void ([difference.value, complaint.value] = [undefined, ""]),
    [showId.value, sectionNumber, seatNames.value],
  );
  useEffect(() => {
    const wantedId = showId.peek();
    free.value = [];
    if (hall === undefined || hall.seatCount > LISTED_SEATS_MAX) return;
    freeSeats(client.peek()!, wantedId, hall).then((rows) => {
      if (showId.peek() === wantedId) free.value = rows;
    }, complain);
  }, [showId.value, hall]);
  if (tickets.some((ticket) => ticket.showId !== tickets[0]!.showId)) {
    return <p class="warning">Exchange the tickets of one show at a time.</p>;
  }
  const request = {
    showId: showId.value,
    tickets: tickets.map(({ ticketId }) => ({ ticketId })),
    ...(sectionNumber === undefined ? { seatNames: seatNames.value } : { sectionNumber }),
  };
  const quote = (): void =>
    void client
      .peek()!
      .query("ticketing.exchange-price", request)
      .then(({ paidAmount, refundedAmount }) => (difference.value = paidAmount - refundedAmount), complain);
  const due = difference.value;
  const amount = money(Math.abs(due ?? 0), assetId);
  const button = (text: string, isByCard: boolean): JSX.Element => {
    const exchange = async (from: LockstepClient): Promise<string> => {
      const { parts } = await from.command("ticketing.exchange-tickets", {
        ...request,
        difference: due!,
        isByCard,
      });
      return `${ticketsText(tickets.length)} exchanged. The old tickets are no longer valid. ${refundText(parts, assetId)}`.trim();
    };
    return (
      <ConfirmButton
        text={text}
        question="Exchange now?"
        disabled={isBusy.value}
        onConfirm={() => void act(exchange).then(onEnd)}
      />
    );
  };
  const offered = comingShows().filter(({ phase }) => phase !== "cancelled");
  return (
    <form class="ticket-form" aria-label="Exchange" onSubmit={submitted(quote)}>
      <Choice
        label="Show"
        options={[...new Set([tickets[0]!.showId, ...offered.map((show) => show.showId)])].map(
          (id) => [id, showTitle(id)] as const,
        )}
        {...chosenInto(showId)}
      />
      {areas.length > 0 && (
        <Choice
          label="Section"
          options={[
            ...(hall!.seatCount > 0 ? [[SEATED, "seats"] as const] : []),
            ...areas.map(({ number, name }) => [number, name] as const),
          ]}
          value={sectionNumber ?? SEATED}
          onChange={(number) => (area.value = number)}
        />
      )}
      {sectionNumber === undefined && (
        <TextField label="New seats" placeholder="F 12, F 13" {...typedInto(seatNames)} />
      )}
      {sectionNumber === undefined && free.value.length > 0 && (
        <p class="dim">Free: {free.value.join(" · ")}</p>
      )}
      <p role="status" class={complaint.value === "" ? "" : "complaint"}>
        {complaint.value}
        {due === 0 && "The price is the same."}
        {due !== undefined && due > 0 && `The guest pays ${amount} more.`}
        {due !== undefined && due < 0 && `${amount} is refunded by the original payment method.`}
      </p>
      <div class="button-row">
        {due === undefined && <SmallButton type="submit">Check price</SmallButton>}
        {due !== undefined && button(due > 0 ? "Exchange, paid in cash" : "Exchange", false)}
        {due !== undefined && due > 0 && button("Exchange, paid by card", true)}
      </div>
    </form>
  );
}

/** Lists the free seats of each row: `Stalls A 1–4, 9`. */
async function freeSeats(from: LockstepClient, showId: number, hall: Hall): Promise<string[]> {
  const rows: string[] = [];
  for (const section of hall.sections.filter(({ seatCount }) => seatCount > 0)) {
    const seats = await seatsOf(from, hall, section);
    const { runs } = await from.query("ticketing.seat-map", {
      showSectionId: 1_000 * showId + section.number,
    });
    const pieces = runs
      .filter(({ state }) => state === "free")
      .flatMap(({ seat, seatCount }) => {
        const run = seats.slice(seat - section.firstSeat, seat - section.firstSeat + seatCount);
        return [...grouped(run, ({ rowName }) => rowName).values()];
      });
    for (const [rowName, ofRow] of grouped(pieces, ([first]) => first!.rowName)) {
      const ranges = ofRow.map((run) =>
        run.length === 1 ? run[0]!.label : `${run[0]!.label}–${run.at(-1)!.label}`,
      );
      rows.push(`${section.name} ${rowName} ${ranges.join(", ")}`);
    }
  }
  return rows;
}
