import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { DEMO_SHOW_IDS } from "@lockstep/domain/ticketing/halls/demo-shows";
import { TextButton } from "@lockstep/web/page/controls/buttons.tsx";
import { keptSignal } from "@lockstep/web/page/session/kept-signal.ts";
import { canControl } from "@lockstep/web/page/session/nodes.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { chosenShowId, direction, scan } from "../tickets/scans.ts";
import { codeOf } from "../tickets/ticket-sheet.tsx";
import { rushThroughFailover } from "./rush.ts";
import "./things-to-try.css";

/** The show that the demo's bots leave to the visitor. */
const SHOW_ID = DEMO_SHOW_IDS[0]!;

// On a phone, the open list would cover a third of the screen.
const isExpanded = keptSignal("things-to-try", matchMedia("(min-width: 761px)").matches);
const outcome = signal("");
const isBusy = signal(false);

/** A ticket's way from the public site to the door, and a failover during an on-sale. */
export function ThingsToTry(): JSX.Element {
  return (
    <aside class="things-to-try" aria-label="Things to try">
      <details open={isExpanded.value} onToggle={(event) => (isExpanded.value = event.currentTarget.open)}>
        <summary>Try this</summary>
        <ol>
          <li>
            <a href={`/shows/${SHOW_ID}`} target="_blank">
              buy a seat as a guest
            </a>
            : no money moves, and{" "}
            <a href="/staff/mails" target="_blank">
              your email
            </a>{" "}
            stays here
          </li>
          <li>
            <a href={`#office/${SHOW_ID}`}>watch it turn</a> from free to held to sold, with both windows side
            by side
          </li>
          <li>
            <TextButton onClick={() => attempt(scanNewestTicket)}>scan your ticket</TextButton>: it gets in
            once, and not twice
          </li>
          {canControl.value && (
            <li>
              <TextButton onClick={() => attempt(rush)}>kill the leader during a rush</TextButton>: no seat is
              lost or sold twice
            </li>
          )}
        </ol>
        {outcome.value !== "" && <p role="status">{outcome.value}</p>}
      </details>
    </aside>
  );
}

function attempt(action: () => Promise<string>): void {
  if (isBusy.peek()) return;
  isBusy.value = true;
  void action()
    .catch((error: Error) => error.message)
    .then((text) => ([outcome.value, isBusy.value] = [text, false]));
}

async function scanNewestTicket(): Promise<string> {
  const { tickets } = await client.peek()!.query("ticketing.tickets-of-show", { showId: SHOW_ID });
  const ticket = tickets.findLast(({ status }) => status === "valid");
  if (ticket === undefined) return "There is no ticket to scan yet: buy a seat first.";
  const { code } = await codeOf(ticket.ticketId);
  [chosenShowId.value, direction.value, location.hash] = [SHOW_ID, "in", "door"];
  await scan(code);
  return "";
}

async function rush(): Promise<string> {
  const { seatCount, orderCount, lostCount, twiceCount } = await rushThroughFailover(client.peek()!, {
    onAnnounced: (showId) => (location.hash = `office/${showId}`),
    onProgress: (text) => (outcome.value = text),
  });
  return `${orderCount} guests bought ${seatCount} seats through the failover · ${lostCount} lost · ${twiceCount} sold twice. The killed node has been restarted.`;
}
