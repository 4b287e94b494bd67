import type { Context } from "../../contract/context.ts";
import { reject } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { isSlip } from "../shows/typed-time.ts";
import { holdDurationUsMax } from "../ticketing-limits.ts";
import { type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import { WaitingRoom } from "./waiting-room.ts";
import type { Office } from "../office/office.ts";

const second = 1_000_000;
/** Number of admission steps in a second. */
const stepsPerSecond = 10;

/**
 * Manages waiting rooms: a lottery among all customers that joined before the draw, then the order of
 * joining.
 */
export class QueueHandlers {
  private readonly changed = new encoders.QueueChanged();
  private readonly details = new encoders.QueuePlaceDetails();
  private readonly moved = new encoders.QueueMoved();
  private readonly admits = new encoders.QueueAdmits();

  constructor(private readonly office: Pick<Office, "shows" | "permissions">) {}

  onOpenQueue(command: Decoder<"OpenQueue">, context: Context): void {
    const { showId, ...terms } = command.toObject();
    const show = this.office.permissions.findOwn(showId, context);
    if (show === undefined) return;
    const { drawAt, admissionUs } = terms;
    const isWaiting = drawAt !== 0 && show.queue?.isDrawn !== true; // 0 draws the places at once.
    if (isWaiting && isSlip(drawAt, context.now)) return context.reject(RejectionCode.TimeOutOfRange, drawAt);
    const isDuration = admissionUs > 0 && admissionUs <= holdDurationUsMax;
    if (!isDuration) return context.reject(RejectionCode.DurationOutOfRange, admissionUs);
    if (show.queue === undefined) show.queue = new WaitingRoom(terms);
    else show.queue.terms = show.queue.isDrawn ? { ...terms, drawAt: show.queue.terms.drawAt } : terms;
    this.answer(show, show.queue, context);
    const nextAt = show.queue.isDrawn ? context.now + second / stepsPerSecond : terms.drawAt;
    this.admits.schedule(context, nextAt, showId);
  }

  /** Moves a draw that has not taken place along with the beginning of the sale. */
  moveDraw({ terms, queue }: Show, byUs: number, context: Context): void {
    if (byUs === 0 || queue === undefined || queue.isDrawn) return;
    const drawAt = Math.max(context.now, queue.terms.drawAt + byUs);
    queue.terms = { ...queue.terms, drawAt };
    this.admits.schedule(context, drawAt, terms.id);
  }

  onJoinQueue({ showId, accountId }: Decoder<"JoinQueue">, context: Context): void {
    const { permissions, shows } = this.office;
    const rejection = permissions.checkOwner(accountId, context);
    if (rejection) return reject(rejection, context);
    const queue = this.find(showId, context);
    if (queue === undefined) return;
    queue.join(shows.get(showId)!.customerOf(accountId));
    this.answerPlace(showId, accountId, queue, context);
  }

  /** Draws the places at the time of the draw, and then admits customers. */
  onQueueAdmits({ key }: Decoder<"QueueAdmits">, context: Context): void {
    const queue = this.office.shows.get(key)?.queue;
    if (queue === undefined) return;
    if (!queue.isDrawn) queue.draw(1 + context.random(0xffff_fffe));
    const { admissionsPerSecond } = queue.terms;
    const before = queue.admittedCount;
    if (admissionsPerSecond > 0) queue.admit(context.now);
    if (queue.admittedCount !== before) {
      const { count: joinedCount, admittedCount } = queue;
      this.moved.publish(context).set({ showId: key, joinedCount, admittedCount });
    }
    if (admissionsPerSecond > 0) this.admits.schedule(context, context.now + second / stepsPerSecond, key);
  }

  onQueuePlace({ showId, accountId }: Decoder<"QueuePlace">, context: Context): void {
    const { permissions, shows } = this.office;
    const code = permissions.mayRead(accountId, context);
    if (code !== 0) return context.reject(code, accountId);
    const queue = this.find(showId, context);
    if (queue === undefined) return;
    const customerId = shows.get(showId)!.customerOf(accountId);
    if (!queue.has(customerId)) return context.reject(RejectionCode.NotInQueue, accountId);
    this.answerPlace(showId, accountId, queue, context);
  }

  onQueue({ showId }: Decoder<"Queue">, context: Context): void {
    const queue = this.find(showId, context);
    if (queue !== undefined) this.answer(this.office.shows.get(showId)!, queue, context);
  }

  private find(showId: number, context: Context): WaitingRoom | undefined {
    const show = this.office.shows.get(showId);
    if (show === undefined) context.reject(RejectionCode.UnknownShow, showId);
    else if (show.queue === undefined) context.reject(RejectionCode.NoQueue, showId);
    return show?.queue;
  }

  private answer({ terms }: Show, queue: WaitingRoom, context: Context): void {
    const { count: joinedCount, admittedCount, seed, isDrawn } = queue;
    const state = { showId: terms.id, ...queue.terms, joinedCount, admittedCount };
    this.changed.reply(context).set(isDrawn ? { ...state, seed } : state);
  }

  private answerPlace(showId: number, accountId: number, queue: WaitingRoom, context: Context): void {
    const { admittedCount, count: joinedCount } = queue;
    const { admissionsPerSecond, drawAt } = queue.terms;
    const customerId = this.office.shows.get(showId)!.customerOf(accountId);
    const place = queue.placeOf(customerId);
    const until = queue.admittedUntil(customerId);
    const aheadCount = Math.max(0, (place ?? 0) - admittedCount);
    const beginsAt = Math.max(context.now, drawAt);
    // Before the draw all places are equally likely, so the estimate takes the middle of the queue.
    const before = place === undefined ? joinedCount / 2 : aheadCount + 1;
    const waitUs = Math.ceil((before * second) / admissionsPerSecond);
    this.details.reply(context).set({
      showId,
      accountId,
      joinedCount,
      aheadCount,
      isAdmitted: until > context.now,
      place: place === undefined ? undefined : place + 1,
      admittedUntil: until === 0 ? undefined : until,
      estimatedAt: until > 0 || admissionsPerSecond === 0 ? undefined : beginsAt + waitUs,
    });
  }
}
