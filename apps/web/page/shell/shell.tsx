import { type Signal, signal } from "@preact/signals";
import type { ComponentType, JSX } from "preact";
import { later } from "../controls/later.tsx";
import { roles } from "../session/reference-data.ts";
import { ignoreRepeatedPresses } from "../controls/repeated-presses.ts";
import { clientState } from "../session/session.ts";
import { ConnectionNotice } from "./connection-notice.tsx";
import { SettingsMenu } from "./settings-menu.tsx";
import { StatusLine } from "./status-line.tsx";
import "./shell.css";

export interface Screen {
  /** Name after the `#` of the address, for links. */
  readonly name: string;
  readonly title: string;
  /** Roles that can use the screen; one of them is enough. Absent: it is open to all. */
  readonly roles?: readonly string[];
  /** Component of a screen in the first bundle; others are loaded when they are opened. */
  readonly component?: ComponentType;
  readonly load?: () => Promise<ComponentType>;
}

const SignIn = later(import("./sign-in.tsx").then((form) => form.SignIn));

/** Time after which the first screen has its data. */
const IDLE_MS = 2_000;

/** Name of the application, as the node has written it into the page. */
const applicationName = document.title;

const screens: Signal<readonly Screen[]> = signal([]);
const current: Signal<Screen | undefined> = signal();
const loaded: Signal<ReadonlyMap<string, ComponentType>> = signal(new Map());

/** Part of the address after the screen's name: `64` of `#time-machine/64`. */
export const place: Signal<string> = signal("");

export const isOpen = (name: string): boolean => current.value?.name === name;

/** Writes a part after the screen's name into the address, so that a reload or a link leads back there. */
export function writePlace(text: string): void {
  history.replaceState(null, "", `#${current.peek()!.name}/${text}`);
  place.value = text;
}

/** Opens the screen that the address names, now and after each change; without a name, the first one. */
export function openScreens(all: readonly Screen[]): void {
  screens.value = all;
  ignoreRepeatedPresses();
  addEventListener("hashchange", openFromAddress);
  openFromAddress();
  clientState.subscribe((state) => {
    if (state === "online") setTimeout(loadOtherScreens, IDLE_MS);
  });
}

function openFromAddress(): void {
  const [name, rest = ""] = location.hash.slice(1).split("/", 2);
  const screen = screens.peek().find((each) => each.name === name) ?? screens.peek()[0]!;
  current.value = screen;
  place.value = rest;
  document.title = `${screen.title} · ${applicationName}`;
  loadScreen(screen).catch(() => undefined); // No node answers, and the notice says so.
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
  const screen = current.value!;
  const ScreenComponent = screen.component ?? loaded.value.get(screen.name);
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
              aria-current={name === screen.name ? "page" : undefined}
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
