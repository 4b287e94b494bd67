import type { JSX } from "preact";

/** Links to the manual and the API reference. */
export function HelpLinks(): JSX.Element {
  return (
    <span class="help-links">
      <a href="/manual" target="_blank">
        Manual
      </a>
      <a href="/docs" target="_blank">
        API
      </a>
    </span>
  );
}
