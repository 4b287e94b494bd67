import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { comingShows, followShows, titleOf } from "../box-office/show-feed.ts";
import { chosenInto, submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { optionsOf, Segments } from "@lockstep/web/page/controls/segments.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { canScan, followCamera, loadReader } from "./camera.ts";
import {
  answers,
  ANY_SHOW,
  chosenShowId,
  followDoor,
  knownCount,
  note,
  scan,
  scanPicture,
  showAtDoor,
  direction,
} from "./scans.ts";
import "./tickets.css";
import { GuestSearch } from "./guest-search.tsx";

const code = signal("");
const isFilming = signal(false);

/** Screen that checks tickets in and out: by camera, by a code that a person or a hand scanner types, or by the guest's name. */
export function DoorScreen(): JSX.Element {
  useEffect(() => void (canScan && loadReader()), []);
  // An ordinary effect runs after the screen is shown, and a code would lose the keys that come before.
  useLayoutEffect(() => {
    document.addEventListener("keydown", typeIntoField);
    return () => document.removeEventListener("keydown", typeIntoField);
  }, []);
  useEffect(followShows, []);
  useEffect(followDoor, []);
  const submit = (): void => {
    const text = code.peek();
    code.value = ""; // A hand scanner types the next code at once.
    void scan(text);
  };
  return (
    <main class="tickets-screen">
      <section class="panel form-column scroll" aria-label="Door">
        <h1>Door</h1>
        <Choice
          label="Show"
          options={[[ANY_SHOW, "any"], ...comingShows().map((show) => [show.showId, titleOf(show)] as const)]}
          value={showAtDoor()}
          onChange={(showId) => (chosenShowId.value = showId)}
        />
        <Segments
          label="Direction"
          options={optionsOf({ in: "In", out: "Out" })}
          {...chosenInto(direction)}
        />
        <form class="form-column" onSubmit={submitted(submit)} aria-label="Scan">
          <TextField label="Code" {...typedInto(code)} />
          <ActionButton type="submit" disabled={code.value.trim() === ""}>
            Check ticket
          </ActionButton>
        </form>
        {canScan ? (
          <ActionButton class="quiet" onClick={() => (isFilming.value = !isFilming.value)}>
            {isFilming.value ? "Stop the camera" : "Scan with the camera"}
          </ActionButton>
        ) : (
          <p class="dim">
            Type the code, or use a barcode scanner. To scan with a phone’s camera, open this page on it over
            HTTPS.
          </p>
        )}
        {knownCount.value !== undefined && (
          <p class="dim">Ready to scan offline: {knownCount.value} tickets loaded.</p>
        )}
        {isFilming.value && <Camera />}
        <GuestSearch />
      </section>
      <ol class="panel scans" aria-live="polite" aria-label="Scans">
        {answers.value.map(({ isGood, text }, at) => (
          <li
            key={answers.value.length - at}
            class={isGood === undefined ? "" : isGood ? "buy" : "complaint"}
          >
            {text}
          </li>
        ))}
        {answers.value.length === 0 && <li class="no-scan dim">Results appear here.</li>}
      </ol>
    </main>
  );
}

/**
 * Moves the focus into the field, because a hand scanner types wherever the focus is, for example after a click on a
 * button.
 */
function typeIntoField({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent): void {
  const isLetter = key.length === 1 && key !== " " && !ctrlKey && !metaKey && !altKey;
  if (!isLetter || target instanceof HTMLInputElement || target instanceof HTMLSelectElement) return;
  document.querySelector<HTMLInputElement>(".tickets-screen form input")?.focus();
}

function Camera(): JSX.Element {
  const video = useRef<HTMLVideoElement>(null);
  const onFailure = (text: string): void => {
    note({ isGood: false, text });
    isFilming.value = false;
  };
  useEffect(() => followCamera(video.current!, scanPicture, onFailure), []);
  return <video id="door-camera" ref={video} muted playsInline aria-label="Camera" />;
}
