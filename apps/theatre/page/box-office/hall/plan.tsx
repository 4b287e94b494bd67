import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useId, useMemo, useRef } from "preact/hooks";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import type { SectionFeed, ShowFeed } from "../show-feed.ts";
import { extentOf, type Hall, type Seat } from "./hall.ts";
import { seatNamed, seatTowards } from "./seat-cursor.ts";
import { SEAT_SIZE, SeatMark, SectionSeats } from "./seat-marks.tsx";
import { isAvailable } from "./seat-status.ts";
import { describeSeat, hideTip, SeatTip, showTip } from "./seat-tip.tsx";
import { ZOOM_MAX, ZOOM_STEP, zoomToHit } from "./zoom.ts";

/** What the user can do on a plan. */
export interface Picking {
  readonly picked: ReadonlySet<number>;
  /** Called for an available or picked seat. */
  readonly onPick: (seat: number) => void;
  /** Called for a seat that is held or sold. */
  readonly onOpen?: ((seat: number) => void) | undefined;
  /** Called for Enter, once seats are picked. */
  readonly onDone?: (() => void) | undefined;
}

interface PlanProps {
  readonly feed: ShowFeed;
  /** Sections whose seats are loaded. */
  readonly sections: readonly SectionFeed[];
  readonly hasStage: boolean;
  /** Undefined if the hall is only shown. */
  readonly picking: Picking | undefined;
}

/** Typical distance between seats in a chart, whose unit is a centimetre. */
const MARGIN = 100;
/** Longest pause between the keys of one seat's name. */
const TYPING_MS = 1_500;
const KEYS = "Arrow keys move, and typing F12 goes to that seat. Space selects.";

/** Drawing of seats, for the mouse, a finger and the keyboard. */
export function Plan({ feed, sections, hasStage, picking }: PlanProps): JSX.Element {
  const zoom = useSignal(1);
  const cursor = useSignal<Seat | undefined>(undefined);
  const typing = useRef({ text: "", atMs: 0 });
  const ring = useRef<SVGCircleElement>(null);
  const hintId = useId();
  const seats = useMemo(() => sections.flatMap((section) => section.seats.peek()), [feed, sections.length]);
  const frame = useMemo(() => frameAround(seats, hasStage ? feed.hall : undefined), [seats]);
  useEffect(() => ring.current?.scrollIntoView({ block: "nearest", inline: "nearest" }), [cursor.value]);
  useEffect(() => hideTip, []);

  const describe = (index: number): string[] =>
    describeSeat(feed, index, picking?.picked.has(index) === true);
  const choose = (index: number): void => {
    const state = feed.stateOf(index);
    if (picking?.picked.has(index) === true || isAvailable(state)) picking?.onPick(index);
    else if (state !== "blocked") picking?.onOpen?.(index);
  };
  const onClick = (event: MouseEvent): void => {
    hideTip();
    if (picking === undefined || zoomToHit(event, zoom, SEAT_SIZE)) return;
    const index = seatUnder(event);
    // The second click of a double click would give the seat up again.
    if (index !== undefined && event.detail < 2) choose(index);
  };
  const typed = (key: string): string => {
    const atMs = performance.now();
    typing.current = {
      text: (atMs - typing.current.atMs < TYPING_MS ? typing.current.text : "") + key,
      atMs,
    };
    return typing.current.text;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, altKey, ctrlKey, metaKey, repeat } = event;
    const from = cursor.peek() ?? seats[0]!;
    const isLetter = key.length === 1 && key !== " ";
    if (altKey || ctrlKey || metaKey || !(isLetter || /^( |Enter|Arrow.*)$/.test(key))) return;
    event.preventDefault();
    if (isLetter) return void (cursor.value = seatNamed(seats, from, typed(key)) ?? from);
    typing.current.text = "";
    cursor.value = seatTowards(seats, from, key) ?? from;
    if (key.startsWith("Arrow") || repeat) return;
    if (key === "Enter" && picking!.picked.size > 0 && picking!.onDone) picking!.onDone();
    else choose(from.index);
  };

  const share = `${zoom.value * 100}%`;
  const keyboard =
    picking === undefined
      ? zoom.value > 1 && ({ role: "group", tabIndex: 0 } as const)
      : ({
          role: "application",
          tabIndex: 0,
          "aria-describedby": hintId,
          onKeyDown,
          onKeyUp: () => void (cursor.value ??= seats[0]), // The Tab that has brought the focus.
        } as const);
  return (
    <div class="plan">
      <div class="plan-scroll scroll" {...(keyboard && { ...keyboard, "aria-label": "Seat map" })}>
        <svg
          viewBox={frame}
          style={{ width: share, height: share }}
          aria-hidden="true"
          onClick={onClick}
          onPointerOver={(event) => {
            const index = seatUnder(event);
            showTip(event, index === undefined ? undefined : describe(index));
          }}
          onPointerLeave={hideTip}
        >
          <Stage hall={feed.hall} />
          {sections.map((section) => (
            <SectionSeats key={section.section.number} feed={section} />
          ))}
          {seats
            .map(
              (seat) =>
                picking?.picked.has(seat.index) === true && (
                  <SeatMark key={seat.index} seat={seat} status="picked" />
                ),
            )
            .filter(Boolean)}
          {cursor.value && (
            <circle ref={ring} class="cursor" cx={cursor.value.x} cy={cursor.value.y} r={34} />
          )}
        </svg>
      </div>
      {picking !== undefined && (
        <p class="cursor-text">
          <b aria-live="polite">{cursor.value && describe(cursor.value.index).join(", ")}</b>{" "}
          <span id={hintId} class="dim">
            {KEYS} {picking.onDone && "Enter goes on."}
          </span>
        </p>
      )}
      <div class="zoom-buttons" data-repeats>
        <SmallButton
          aria-label="Zoom in"
          onClick={() => (zoom.value = Math.min(ZOOM_MAX, zoom.peek() * ZOOM_STEP))}
        >
          +
        </SmallButton>
        <SmallButton
          aria-label="Zoom out"
          disabled={zoom.value === 1}
          onClick={() => (zoom.value = Math.max(1, zoom.peek() / ZOOM_STEP))}
        >
          −
        </SmallButton>
      </div>
      <SeatTip />
    </div>
  );
}

function seatUnder({ target }: MouseEvent): number | undefined {
  const { seat } = (target as SVGElement).dataset;
  return seat === undefined ? undefined : Number(seat);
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

/** @param hall if the frame should include its stage */
function frameAround(seats: readonly Seat[], hall: Hall | undefined): string {
  const stage = hall === undefined ? [] : [-330, 330].map((dx) => ({ x: hall.focalX + dx, y: hall.focalY }));
  const { left, top, right, bottom } = extentOf([...stage, ...seats]);
  return `${left - MARGIN} ${top - MARGIN} ${right - left + 2 * MARGIN} ${bottom - top + 2 * MARGIN}`;
}
