import { signal, type Signal } from "@preact/signals";
import type { JSX } from "preact";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import type { SectionFeed, ShowFeed } from "../show-feed.ts";
import { extentOf, type Hall } from "./hall.ts";
import { SEAT_SIZE, SectionSeats } from "./seat-marks.tsx";
import { zoom, zoomIn, zoomOut, zoomToHit } from "./zoom.ts";
import { moneyText } from "../purchase/money.ts";

/** Section that fills the plan of a show; 0 for the whole hall. */
const shown = signal({ showId: 0, sectionNumber: 0 });

/** Attributes of an enlarged plan, which the arrow keys scroll. */
const MOVABLE = { role: "group", tabIndex: 0, "aria-label": "Plan" } as const;

interface SeatMapProps {
  readonly feed: ShowFeed;
  /** Undefined if the hall is only shown. */
  readonly onPick?: (seat: number) => void;
}

/** Plan of the hall. The list offers the same functions for screen readers and keyboards. */
export function SeatMap({ feed, onPick }: SeatMapProps): JSX.Element {
  const { showId, sectionNumber } = shown.value;
  const chosen =
    showId === feed.show.showId
      ? feed.sections.find(({ section }) => section.number === sectionNumber)
      : undefined;
  const drawn = (chosen === undefined ? feed.sections : [chosen]).filter(
    ({ seats }) => seats.value.length > 0,
  );
  const onClick = (event: MouseEvent): void => {
    if (onPick !== undefined && !zoomToHit(event, SEAT_SIZE)) pickClicked(event, onPick);
  };
  const share = `${zoom.value * 100}%`;
  return (
    <div class="seat-map">
      {drawn.length === 0 ? (
        <p class="empty">{feed.isDrawnWhole ? "Loading the seat map…" : "Choose a section."}</p>
      ) : (
        <div class="plan">
          <div class="plan-scroll scroll" {...(zoom.value > 1 && MOVABLE)}>
            <svg
              viewBox={frameAround(drawn, chosen === undefined ? feed.hall : undefined)}
              style={{ width: share, height: share }}
              aria-hidden="true"
              onClick={onClick}
              onPointerOver={(event) => showTip(event, feed)}
              onPointerLeave={hideTip}
            >
              <Stage hall={feed.hall} />
              {drawn.map((section) => (
                <SectionSeats key={section.section.number} feed={section} isLive={onPick !== undefined} />
              ))}
            </svg>
          </div>
          <div class="zoom-buttons" data-repeats>
            <SmallButton aria-label="Zoom in" onClick={zoomIn}>
              +
            </SmallButton>
            <SmallButton aria-label="Zoom out" disabled={zoom.value === 1} onClick={zoomOut}>
              −
            </SmallButton>
          </div>
        </div>
      )}
      <SeatTip />
      <SectionChoice feed={feed} chosen={chosen} isLive={onPick !== undefined} />
    </div>
  );
}

function Stage({ hall: { focalX, focalY } }: { readonly hall: Hall }): JSX.Element {
  return (
    <g class="stage">
      <rect x={focalX - 330} y={focalY - 55} width={660} height={90} rx={16} />
      <text x={focalX} y={focalY + 3}>
        Stage
      </text>
    </g>
  );
}

/** Typical distance between seats in a chart, whose unit is a centimetre. */
const MARGIN = 100;

/** @param hall if the frame should include its stage */
function frameAround(sections: readonly SectionFeed[], hall: Hall | undefined): string {
  const stage = hall === undefined ? [] : [{ x: hall.focalX, y: hall.focalY }];
  const seats = sections.flatMap((section) => section.seats.value);
  const { left, top, right, bottom } = extentOf([...stage, ...seats]);
  return `${left - MARGIN} ${top - MARGIN} ${right - left + 2 * MARGIN} ${bottom - top + 2 * MARGIN}`;
}

function pickClicked(event: MouseEvent, onPick: (seat: number) => void): void {
  const { seat, status } = (event.target as SVGElement).dataset;
  if (seat !== undefined && (status === "free" || status === "picked")) onPick(Number(seat));
}

interface SectionChoiceProps {
  readonly feed: ShowFeed;
  readonly chosen: SectionFeed | undefined;
  readonly isLive: boolean;
}

/**
 * Buttons for the parts of the hall, with their free seats. A click shows one part; a part without seats is selected in
 * the form.
 */
function SectionChoice({ feed, chosen, isLive }: SectionChoiceProps): JSX.Element {
  const show = (section: SectionFeed): void => {
    zoom.value = 1;
    shown.value = {
      showId: feed.show.showId,
      sectionNumber: section === chosen ? 0 : section.section.number,
    };
    if (!feed.isDrawnWhole) section.open(client.peek()!, feed.show.showId, feed.hall);
  };
  const offered = feed.sections.filter(({ section }) => isLive || section.seatCount > 0);
  return (
    <div class="section-choice" role="group" aria-label="Section on the seat map">
      {offered.map((each) => {
        const { number, name, seatCount } = each.section;
        const isSeated = seatCount > 0;
        return (
          <SmallButton
            key={number}
            aria-pressed={each === chosen}
            disabled={!isSeated}
            onClick={() => show(each)}
          >
            {name} <span class="dim">{each.freeCount.value} free</span>
          </SmallButton>
        );
      })}
    </div>
  );
}

/** Text beside the seat under the mouse. */
interface Tip {
  readonly x: number;
  readonly y: number;
  readonly lines: readonly string[];
}

const tip: Signal<Tip | undefined> = signal();

function SeatTip(): JSX.Element | null {
  if (tip.value === undefined) return null;
  const { x, y, lines } = tip.value;
  return (
    <div class="seat-tip" style={{ left: `${x}px`, top: `${y}px` }} aria-hidden="true">
      {lines.map((line) => (
        <div key={line}>{line}</div>
      ))}
    </div>
  );
}

function showTip(event: PointerEvent, feed: ShowFeed): void {
  tip.value = event.pointerType === "touch" ? undefined : tipOf(event, feed);
}

function hideTip(): void {
  tip.value = undefined;
}

function tipOf({ target, clientX, clientY }: PointerEvent, feed: ShowFeed): Tip | undefined {
  const { seat: index, status } = (target as SVGElement).dataset;
  if (index === undefined) return undefined;
  const { seat } = feed.seatAt(Number(index)) ?? {};
  const price = moneyText(feed, feed.priceOf(seat?.category ?? 0));
  const notes = [seat?.isAccessible && "wheelchair", seat?.hasRestrictedView && "restricted view"];
  const lines = [feed.nameOf(Number(index)), status === "free" ? price : status!, ...notes];
  return { x: clientX, y: clientY, lines: lines.filter((line) => typeof line === "string") };
}
