import { type Signal, signal } from "@preact/signals";

/** Magnification of the plan; above 1, it scrolls. */
export const zoom: Signal<number> = signal(1);

const ZOOM_MAX = 8;
const STEP = 1.6;
/** Smallest size of a seat in pixels that a finger or a mouse can hit. */
const SEAT_LEAST = 11;
const SEAT_GOOD = 26;

export function zoomIn(): void {
  zoom.value = Math.min(ZOOM_MAX, zoom.peek() * STEP);
}

export function zoomOut(): void {
  zoom.value = Math.max(1, zoom.peek() / STEP);
}

/**
 * Enlarges a plan whose seats are too small to hit, around the clicked point.
 *
 * @param seatSize of a seat in the plan's own unit
 * @returns false if the seats are large enough, so that the click selects one
 */
export function zoomToHit(event: MouseEvent, seatSize: number): boolean {
  const plan = event.currentTarget as SVGSVGElement;
  const drawn = seatSize * plan.getScreenCTM()!.a;
  if (drawn >= SEAT_LEAST || zoom.peek() === ZOOM_MAX) return false;
  const { left, top, width, height } = plan.getBoundingClientRect();
  const [x, y] = [(event.clientX - left) / width, (event.clientY - top) / height];
  zoom.value = Math.min(ZOOM_MAX, zoom.peek() * (SEAT_GOOD / drawn));
  requestAnimationFrame(() => {
    const place = plan.parentElement!;
    const { scrollWidth, scrollHeight, clientWidth, clientHeight } = place;
    place.scrollTo(x * scrollWidth - clientWidth / 2, y * scrollHeight - clientHeight / 2);
  });
  return true;
}
