/** A date, time or calendar with a mistake. The message has the value and the correct form. */
export class CalendarError extends Error {
  override readonly name = "CalendarError";
}
