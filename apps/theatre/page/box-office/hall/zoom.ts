import type { Signal } from "@preact/signals";

export const ZOOM_MAX = 8;
export const ZOOM_STEP = 1.6;

/** Smallest size of a seat in pixels that can be hit, and a comfortable one. */
const FOR_MOUSE = { least: 11, good: 26 };
const FOR_FINGER = { least: 22, good: 36 };

/**
 * Enlarges a plan whose seats are too small to hit, around the clicked point.
 *
 * @param zoom magnification of the plan; above 1, it scrolls
 * @param seatSize of a seat in the plan's own unit
 * @returns false if the seats are large enough, so that the click selects one
 */
export function zoomToHit(event: MouseEvent, zoom: Signal<number>, seatSize: number): boolean {
  const plan = event.currentTarget as SVGSVGElement;
  const { least, good } = matchMedia("(pointer: coarse)").matches ? FOR_FINGER : FOR_MOUSE;
  const drawn = seatSize * plan.getScreenCTM()!.a;
  if (drawn >= least || zoom.peek() === ZOOM_MAX) return false;
  const { left, top, width, height } = plan.getBoundingClientRect();
  const [x, y] = [(event.clientX - left) / width, (event.clientY - top) / height];
  zoom.value = Math.min(ZOOM_MAX, zoom.peek() * (good / drawn));
  requestAnimationFrame(() => {
    const place = plan.parentElement!;
    const { scrollWidth, scrollHeight, clientWidth, clientHeight } = place;
    place.scrollTo(x * scrollWidth - clientWidth / 2, y * scrollHeight - clientHeight / 2);
  });
  return true;
}
