import type { ModelChoice } from "@lockstep/test-kit/checkers/history-file";
import { encodeRequest } from "../requests.ts";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { decodeTicketingReply, SeatState } from "@lockstep/domain/ticketing/ticketing-messages";
import type { SeatInput, SeatOutput } from "../models/seat-map-model.ts";
import { ACCOUNT, OPERATOR, ownerOf } from "@lockstep/test-kit/torture/load/people";
import { type Request, type Script, unexpected } from "@lockstep/test-kit/torture/load/script";

const GUESTS = ACCOUNT.funded.slice(2);
export const SEATS = 40;
export const SHOW = 1;
/** The only section of the show. */
const SHOW_SECTION = SHOW * 1_000 + 1;
const section = "section 1";
const SEATS_PER_HOLD_MAX = 3;
const LETTERS: Readonly<Record<number, string>> = {
  [SeatState.Free]: "f",
  [SeatState.Held]: "h",
  [SeatState.Sold]: "s",
};

type SectionInput = SeatInput & { readonly kind: "hold" | "release" | "buy" | "map" };

/** Customers of one section: they hold seats, release most of them, and buy few, so that seats remain until the end. */
export class SeatsScript implements Script<SectionInput, SeatOutput> {
  readonly object: string = `show ${SHOW} section 1`;
  readonly model: ModelChoice = { model: "seat map", seatCount: SEATS, holdsTimeOut: false };
  private readonly holds: { readonly holdId: number; readonly accountId: number }[] = [];
  private readonly accountOf = new Map<SectionInput, number>();

  draw(random: Random): SectionInput {
    const dice = random.below(200);
    if (dice < 30) return this.by(OPERATOR.principalId, { kind: "map", section });
    // Only known holds are used; when many are open, some are released.
    if (this.holds.length > 0 && (dice < 110 || this.holds.length > 6)) {
      const hold = this.holds.splice(random.below(this.holds.length), 1)[0]!;
      const kind = dice === 31 ? "buy" : "release";
      return this.by(hold.accountId, { kind, section, holdId: hold.holdId });
    }
    const first = random.below(SEATS - SEATS_PER_HOLD_MAX);
    const seats = Array.from({ length: random.between(1, SEATS_PER_HOLD_MAX) }, (_, at) => first + at);
    const accountId = random.pick(GUESTS);
    return this.by(accountId, { kind: "hold", section, seats, accountId });
  }

  request(input: SectionInput): Request {
    if (input.kind === "map") {
      const message = encodeRequest("SeatMap", { showSectionId: SHOW_SECTION });
      return { caller: OPERATOR, message, isQuery: true };
    }
    const accountId = this.accountOf.get(input)!;
    return { caller: ownerOf(accountId), message: commandOf(input, accountId), isQuery: false };
  }

  read(input: SectionInput, bytes: Uint8Array): SeatOutput {
    const reply = decodeTicketingReply(bytes);
    switch (reply.template) {
      case "HoldPlaced":
        return { kind: "held", holdId: reply.holdId };
      case "HoldReleased":
      case "HoldBought":
        return { kind: "done" };
      case "SeatMapImage":
        return {
          kind: "map",
          seats: reply.runs.map((run) => (LETTERS[run.state] ?? "?").repeat(run.seatCount)).join(""),
        };
      case "Rejected":
        if (input.kind !== "map") return { kind: "taken" };
    }
    throw unexpected(input, reply);
  }

  onReply(input: SectionInput, output: SeatOutput): void {
    if (output.kind === "held") {
      this.holds.push({ holdId: output.holdId, accountId: this.accountOf.get(input)! });
    }
    this.accountOf.delete(input);
  }

  private by(accountId: number, input: SectionInput): SectionInput {
    this.accountOf.set(input, accountId);
    return input;
  }
}

function commandOf(input: Exclude<SectionInput, { kind: "map" }>, accountId: number): Uint8Array {
  if (input.kind !== "hold") {
    return encodeRequest(input.kind === "buy" ? "BuyHold" : "ReleaseHold", { holdId: input.holdId });
  }
  const seats = input.seats.map((seat) => ({ seat }));
  return encodeRequest("HoldSeats", { showId: SHOW, accountId, seats });
}
