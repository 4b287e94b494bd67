/*
 * The second click of a double click once answered the question that the first had raised, and cancelled a show. It also
 * sends a form twice, undoes a switch, or hits the row that has moved under the pointer. A held key does all that too.
 */

/** Time for which a question takes no answer: longer than a slow double click or tap, and than a key's first repeat. */
export const QUESTION_MS = 700;

/** Lets a double click, and a held Enter or space key, press a button once. Steppers opt out with `data-repeats`. */
export function ignoreRepeatedPresses(): void {
  const isOnce = ({ target }: Event, selector: string): boolean =>
    target instanceof Element &&
    target.closest(selector) !== null &&
    target.closest("[data-repeats]") === null;
  const ignore = (event: Event): void => {
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener("click", (event) => event.detail > 1 && isOnce(event, "button") && ignore(event), true);
  addEventListener(
    "keydown",
    (event) => {
      const selector = event.key === "Enter" ? "button, input, select" : event.key === " " && "button";
      if (event.repeat && selector !== false && isOnce(event, selector)) ignore(event);
    },
    true,
  );
}
