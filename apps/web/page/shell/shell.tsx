import { computed, effect, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { ComponentType, JSX } from "preact";
import { later } from "../controls/later.tsx";
import { isOperator, roles } from "../session/reference-data.ts";
import { ignoreRepeatedPresses } from "../controls/repeated-presses.ts";
import { clientState } from "../session/session.ts";
import { features, type Screen } from "./features.ts";
import { SettingsMenu } from "./settings-menu.tsx";
import { ConnectionNotice, StatusLine } from "./status-line.tsx";
import { firstScreen, visibleFeatures } from "./visible-features.ts";
import "./shell.css";

const SignIn = later(import("./sign-in.tsx").then((form) => form.SignIn));

/** Time after which the first screen has its data. */
const IDLE_MS = 2_000;

/** Name of the application, as the node has written it into the page. */
const applicationName = document.title;

const allScreens: Signal<readonly Screen[]> = signal([]);
/** Screens of the shell and of the features that the user sees. */
const screens: ReadonlySignal<readonly Screen[]> = computed(() => {
  const hidden = features.filter((feature) => !visibleFeatures.value.includes(feature));
  return allScreens.value.filter((screen) => !hidden.some((feature) => feature.screens.includes(screen)));
});
/** Name of the screen in the address. */
const wantedName: Signal<string> = signal("");
/** Undefined while it is unknown whether the user may see the screen in the address. */
const current: ReadonlySignal<Screen | undefined> = computed(() => {
  const isWanted = ({ name }: Screen): boolean => name === wantedName.value;
  const isUndecided = isOperator.value === undefined && allScreens.value.some(isWanted);
  return screens.value.find(isWanted) ?? (isUndecided ? undefined : screens.value[0]);
});
const loaded: Signal<ReadonlyMap<string, ComponentType>> = signal(new Map());

/** Part of the address after the screen's name: `64` of `#time-machine/64`. */
export const place: Signal<string> = signal("");

export const hasScreen = (name: string): boolean => screens.value.some((screen) => screen.name === name);

export const isOpen = (name: string): boolean => current.value?.name === name;

/** Writes a part after the screen's name into the address, so that a reload or a link leads back there. */
export function writePlace(text: string): void {
  history.replaceState(null, "", `#${current.peek()!.name}/${text}`);
  place.value = text;
}

/** Opens the screen that the address names, now and after each change; without a name, the first one. */
export function openScreens(all: readonly Screen[]): void {
  const rankOf = ({ name, order }: Screen): number => (name === firstScreen() ? 0 : order);
  allScreens.value = [...new Set(all)].toSorted((one, other) => rankOf(one) - rankOf(other));
  ignoreRepeatedPresses();
  addEventListener("hashchange", readAddress);
  readAddress();
  effect(() => {
    const screen = current.value;
    if (screen === undefined) return;
    document.title = `${screen.title} · ${applicationName}`;
    loadScreen(screen).catch(() => undefined); // No node answers, and the notice says so.
  });
  clientState.subscribe((state) => {
    if (state === "online") setTimeout(loadOtherScreens, IDLE_MS);
  });
}

function readAddress(): void {
  const [name = "", rest = ""] = location.hash.slice(1).split("/", 2);
  wantedName.value = name;
  place.value = rest;
  // Opening a screen again retries a load that has failed.
  if (current.peek() !== undefined) loadScreen(current.peek()!).catch(() => undefined);
}

async function loadScreen({ name, load }: Screen): Promise<void> {
  if (load === undefined || loaded.peek().has(name)) return;
  const component = await load();
  loaded.value = new Map([...loaded.peek(), [name, component]]);
}

/** Loads the other screens in advance, so that they also open when the node that served the page has failed. */
function loadOtherScreens(): void {
  for (const screen of screens.peek()) loadScreen(screen).catch(() => undefined); // Opening the screen tries again.
}

/** True if the principal's roles allow the screen: the cluster would refuse its requests otherwise. */
function isOpenToUs({ roles: wanted }: Screen): boolean {
  return (
    wanted === undefined || roles.value === undefined || wanted.some((role) => roles.value!.includes(role))
  );
}

/** Frame around all screens. */
export function Shell(): JSX.Element {
  const screen = current.value;
  const ScreenComponent = screen && (screen.component ?? loaded.value.get(screen.name));
  return (
    <>
      <header class="top">
        <b class="brand">{applicationName}</b>
        <nav aria-label="Screens" hidden={clientState.value === "refused"}>
          {screens.value.filter(isOpenToUs).map(({ name, title, roles: staff }) => (
            <a
              key={name}
              href={`#${name}`}
              class={staff && "of-staff"}
              aria-current={name === screen?.name ? "page" : undefined}
            >
              {title}
            </a>
          ))}
        </nav>
        <StatusLine />
        <SettingsMenu />
      </header>
      <ConnectionNotice />
      {clientState.value === "refused" ? <SignIn /> : ScreenComponent ? <ScreenComponent /> : <main />}
    </>
  );
}
