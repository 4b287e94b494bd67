/** Writes `2026-01-31 09:30:00 UTC` without `Date`, which the domain may not use (Hinnant's `civil_from_days`). */
export function utcText(timeUs: number): string {
  const { floor } = Math;
  const seconds = floor(timeUs / 1e6);
  const days = floor(seconds / 86_400) + 719_468;
  const ofEra = days % 146_097;
  const years = floor((ofEra - floor(ofEra / 1_460) + floor(ofEra / 36_524) - floor(ofEra / 146_096)) / 365);
  const ofYear = ofEra - (365 * years + floor(years / 4) - floor(years / 100));
  const fromMarch = floor((5 * ofYear + 2) / 153);
  const year = floor(days / 146_097) * 400 + years + (fromMarch < 10 ? 0 : 1);
  const date = [year, ((fromMarch + 2) % 12) + 1, ofYear - floor((153 * fromMarch + 2) / 5) + 1];
  const clock = [floor(seconds / 3_600) % 24, floor(seconds / 60) % 60, seconds % 60];
  const padded = (part: number): string => String(part).padStart(2, "0");
  return `${date.map(padded).join("-")} ${clock.map(padded).join(":")} UTC`;
}
