import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { beginningOf, followShows, shows, titleOf } from "../box-office/show-feed.ts";
import { chosenInto, submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { optionsOf, Segments } from "@lockstep/web/page/controls/segments.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { writePlace } from "@lockstep/web/page/shell/shell.tsx";
import { ticketsText } from "../orders/order-texts.ts";
import { canScan, followCamera } from "./camera.ts";
import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { NO_HALL } from "../box-office/hall/hall.ts";
import { MAIN_DOOR } from "./door-entrances.ts";
import { ANY_SHOW, isOnAnotherDay, offeredShows } from "./door-shows.ts";
import { storeChosenDoor, storeChosenShow } from "./door-storage.ts";
import { followDoor, foreignShowIds } from "./door-sync.ts";
import {
  answers,
  chosenDoor,
  chosenShowId,
  direction,
  entranceOfDoor,
  entrancesByShow,
  listedCounts,
  note,
  scan,
  scanPicture,
  showAtDoor,
  showsAtDoor,
} from "./scans.ts";
import "./tickets.css";
import { GuestSearch } from "./guest-search.tsx";

const code = signal("");
const isFilming = signal(false);

/** Screen that checks tickets in and out: by camera, by a code that a person or a hand scanner types, or by the guest's name. */
export function DoorScreen(): JSX.Element {
  // An ordinary effect runs after the screen is shown, and a code would lose the keys that come before.
  useLayoutEffect(() => {
    document.addEventListener("keydown", typeIntoField);
    return () => document.removeEventListener("keydown", typeIntoField);
  }, []);
  // Without a network, the page knows no roles, so only the address can lead a reload back here.
  useEffect(() => writePlace(""), []);
  useEffect(followShows, []);
  useEffect(followDoor, []);
  const verdicts = useRef<HTMLOListElement>(null);
  useEffect(() => void verdicts.current!.scrollTo(0, 0), [answers.value[0]]);
  const submit = (): void => {
    const text = code.peek();
    code.value = ""; // A hand scanner types the next code at once.
    void scan(text);
  };
  return (
    <main class="tickets-screen door">
      <section class="panel form-column scroll" aria-label="Door">
        <h1>Door</h1>
        <DoorShow />
        <DoorEntrance />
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
        {isFilming.value && <Camera />}
        <OfflineState />
        <GuestSearch />
      </section>
      <ol ref={verdicts} tabIndex={0} class="panel scans" aria-live="polite" aria-label="Scans">
        {answers.value.map(({ isGood, text, addOns }, at) => (
          <li
            key={answers.value.length - at}
            class={isGood === undefined ? "" : isGood ? "buy" : "complaint"}
          >
            {text}
            {addOns !== undefined && <small> With {addOns}</small>}
          </li>
        ))}
        {answers.value.length === 0 && <li class="no-scan dim">Results appear here.</li>}
      </ol>
    </main>
  );
}

function DoorShow(): JSX.Element {
  const [showId, offered] = [showAtDoor(), offeredShows(shows.value, clusterNowUs())];
  const show = offered.find((each) => each.showId === showId);
  const noun = show?.chartId === NO_HALL ? "event" : "show";
  return (
    <>
      <Choice
        label={show?.chartId === NO_HALL ? "Event" : "Show"}
        options={[
          ...offered.map((each) => [each.showId, titleOf(each)] as const),
          [ANY_SHOW, "any show today"],
        ]}
        value={showId}
        onChange={(chosen) => storeChosenShow((chosenShowId.value = chosen))}
      />
      {foreignShowIds.value.has(showId) && (
        <p class="warning">{`This ${noun} is not yours. Choose one of your own.`}</p>
      )}
      {show !== undefined && isOnAnotherDay(show, clusterNowUs()) && (
        <p class="warning">
          This {noun} is not on now, but on {beginningOf(show)}.
        </p>
      )}
    </>
  );
}

/** Choice of the quota that this door admits to. A show that has none has only its main door. */
function DoorEntrance(): JSX.Element | null {
  const showId = showAtDoor();
  const { quotas = [], doors = [] } = entrancesByShow.value.get(showId) ?? {};
  const offered = quotas.filter(
    ({ sectionNumber }) => doors.includes(sectionNumber) || sectionNumber === entranceOfDoor(),
  );
  if (offered.length === 0) return null;
  return (
    <Choice
      label="Entrance"
      options={[
        [MAIN_DOOR, "Main door"],
        ...offered.map(
          ({ sectionNumber, name, opensAt }) =>
            [sectionNumber, opensAt === undefined ? `${name} (desk)` : name] as const,
        ),
      ]}
      value={entranceOfDoor()}
      onChange={(sectionNumber) => storeChosenDoor((chosenDoor.value = { showId, sectionNumber }))}
    />
  );
}

function OfflineState(): JSX.Element | null {
  if (!isSecureContext) return <p class="dim">Scanning offline needs HTTPS, too.</p>;
  const counts = showsAtDoor().map((showId) => listedCounts.value.get(showId));
  if (counts.length === 0 || counts.includes(undefined)) return null;
  const count = counts.reduce((sum: number, each) => sum + each!, 0);
  return <p class="dim">Ready to scan offline: {ticketsText(count)} loaded.</p>;
}

/**
 * Moves the focus into the field, because a hand scanner types wherever the focus is, for example after a click on a
 * button. In the list of shows, its keys would choose another one.
 */
function typeIntoField({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent): void {
  const isLetter = key.length === 1 && key !== " " && !ctrlKey && !metaKey && !altKey;
  if (!isLetter || target instanceof HTMLInputElement) return;
  document.querySelector<HTMLInputElement>(".tickets-screen form input")?.focus();
}

function Camera(): JSX.Element {
  const video = useRef<HTMLVideoElement>(null);
  const onFailure = (text: string): void => {
    note({ isGood: false, text });
    isFilming.value = false;
  };
  useEffect(() => followCamera(video.current!, scanPicture, onFailure), []);
  return (
    <video
      id="door-camera"
      ref={video}
      muted
      playsInline
      aria-label="Camera"
      onPlaying={({ currentTarget }) => currentTarget.scrollIntoView({ block: "nearest" })}
    />
  );
}
