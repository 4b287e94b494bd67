import { computed, effect, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { ComponentType, JSX } from "preact";
import { later } from "../controls/later.tsx";
import { isOperator, roles } from "../session/reference-data.ts";
import { ignoreRepeatedPresses } from "../controls/repeated-presses.ts";
import { person } from "../session/person.ts";
import { KEPT_COPY } from "../session/kept-copy.ts";
import { client, clientState, isLeaving } from "../session/session.ts";
import { brand, features, type PageFeature, type Screen } from "./features.ts";
import { HelpLinks } from "./help-links.tsx";
import { SettingsMenu } from "./settings-menu.tsx";
import { ConnectionNotice, StatusLine } from "./status-line.tsx";
import { firstScreen, isCustomer, seesCluster, workplace } from "./visible-features.ts";
import "../look/look.ts"; // Sets the theme before the first drawing.
import "./shell.css";
import { forgetFailedLoads, showingFailure } from "../session/failed-loads.ts";

const SignIn = later(import("./sign-in.tsx").then((form) => form.SignIn));

/** Time after which the first screen has its data. */
const IDLE_MS = 2_000;

/** Name of the application, as the node has written it into the page. */
const applicationName = document.title;
/** Empty for a brand without a logo. */
const logo = document.documentElement.dataset["brand"];
if (logo !== undefined) brand.value ??= { name: applicationName, ...(logo !== "" && { logo }) };

const allScreens: Signal<readonly Screen[]> = signal([]);
/** Screens of the shell and of the features that the user sees. */
const screens: ReadonlySignal<readonly Screen[]> = computed(() =>
  allScreens.value
    .filter(isOpenToUs)
    .filter((screen) => screen.isInternal !== true || !isCustomer.value)
    .filter((screen) => screen.isForStaff === true || (workplace.value?.screens.includes(screen) ?? true)),
);
/** Name of the screen in the address. */
const wantedName: Signal<string> = signal("");
/** Undefined while it is unknown whether the user may see the screen in the address. */
const current: ReadonlySignal<Screen | undefined> = computed(() => {
  const isWanted = ({ name }: Screen): boolean => name === wantedName.value;
  const isUndecided = isOperator.value === undefined && allScreens.value.some(isWanted);
  return screens.value.find(isWanted) ?? (isUndecided ? undefined : homeScreen());
});

/** Returns the screen on which the user's work begins; undefined while that depends on roles that are not known yet. */
function homeScreen(): Screen | undefined {
  const open = screens.value;
  if (isOperator.value === undefined && open[0]?.roles !== undefined) return undefined;
  return homeAmong(open);
}

function homeAmong(open: readonly Screen[]): Screen | undefined {
  const home = open.find(({ homeOf }) => roles.value?.some((role) => homeOf?.includes(role))) ?? open[0];
  return open.find((screen) => screen.isNextStep?.() && featureOf(screen) === featureOf(home!)) ?? home;
}

const featureOf = (screen: Screen): PageFeature | undefined =>
  features.find((feature) => feature.screens.includes(screen));
const productOf = (screen: Screen): string | undefined => featureOf(screen)?.title;
/** Product whose screens the header lists. It stays while a screen of no product is open. */
const lastProduct: Signal<string | undefined> = signal();
/** Screen of each product to which the switch returns. */
const lastScreens = new Map<string, Screen>();
const loaded: Signal<ReadonlyMap<string, ComponentType>> = signal(new Map());

/** Part of the address after the screen's name: `64` of `#time-machine/64`. */
export const place: Signal<string> = signal("");

export const hasScreen = (name: string): boolean => screens.value.some((screen) => screen.name === name);

export const isOpen = (name: string): boolean => current.value?.name === name;

/** Writes a part after the screen's name into the address, so that a reload or a link leads back there. */
export function writePlace(text: string): void {
  // A link changes the address before `hashchange` fires. Writing in between would undo the click.
  const [name] = location.hash.slice(1).split("/", 1);
  const own = current.peek()!.name;
  if (name === wantedName.peek() || name === own) history.replaceState(null, "", `#${own}/${text}`);
  place.value = text;
}

/** Opens the screen that the address names, now and after each change; without a name, the first one. */
export function openScreens(all: readonly Screen[]): void {
  const rankOf = ({ name, order }: Screen): number => (name === firstScreen() ? 0 : order);
  const groupOf = (screen: Screen): number =>
    Math.min(...(featureOf(screen)?.screens ?? [screen]).map(rankOf));
  allScreens.value = [...new Set(all)].toSorted(
    (one, other) => groupOf(one) - groupOf(other) || rankOf(one) - rankOf(other),
  );
  ignoreRepeatedPresses();
  addEventListener("hashchange", readAddress);
  readAddress();
  effect(() => {
    const screen = current.value;
    if (screen === undefined) return;
    const product = productOf(screen);
    if (product !== undefined) lastScreens.set((lastProduct.value = product), screen);
    document.title = `${screen.title} · ${brand.value?.name ?? applicationName}`;
    void showingFailure("the page’s code", loadScreen(screen));
  });
  clientState.subscribe((state) => {
    if (state === "online") setTimeout(() => void loadOtherScreens(), IDLE_MS);
  });
}

function readAddress(): void {
  const [name = "", rest = ""] = location.hash.slice(1).split("/", 2);
  if (name !== wantedName.peek()) forgetFailedLoads();
  wantedName.value = name;
  place.value = rest;
  // Opening a screen again retries a load that has failed.
  if (current.peek() !== undefined) void showingFailure("the page’s code", loadScreen(current.peek()!));
}

async function loadScreen({ name, load }: Screen): Promise<void> {
  if (load === undefined || loaded.peek().has(name)) return;
  const component = await load();
  loaded.value = new Map([...loaded.peek(), [name, component]]);
}

/** Loads the other screens in advance, so that they also open when the node that served the page has failed. */
export function loadOtherScreens(): Promise<unknown> {
  return Promise.allSettled(screens.peek().map(loadScreen)); // Opening a screen tries again.
}

/** True if the principal's roles allow the screen: the cluster would refuse its requests otherwise. */
export function isOpenToUs({ roles: wanted }: Pick<Screen, "roles">): boolean {
  if (wanted === undefined) return true;
  // Of a key without an account, the page learns only this; and an operator's key may lack the right to operate.
  if (isOperator.value === false && wanted.join() === "operator") return false;
  const own = roles.value ?? person.value?.roles;
  return wanted.some((role) => own?.includes(role) ?? true);
}

/** A switch between the user's products, if there are several; links to the screens of one, and to those of none. */
function Navigation(): JSX.Element {
  const open = screens.value.filter(({ isUnlisted }) => isUnlisted !== true);
  const screensOf = (product?: string): Screen[] => open.filter((screen) => productOf(screen) === product);
  const products = [...new Set(open.flatMap((screen) => productOf(screen) ?? []))];
  const shown = products.find((product) => product === lastProduct.value) ?? products[0];
  const entranceOf = (product: string): Screen =>
    open.find((screen) => screen === lastScreens.get(product)) ?? homeAmong(screensOf(product))!;
  const isHidden = clientState.value === "refused";
  return (
    <>
      {products.length > 1 && (
        <nav class="products" aria-label="Products" hidden={isHidden}>
          {products.map((product) => (
            <a key={product} href={`#${entranceOf(product).name}`} aria-current={product === shown}>
              {product}
            </a>
          ))}
        </nav>
      )}
      <nav class="screens" aria-label="Screens" hidden={isHidden}>
        {[...new Set([shown, undefined])].map((product) => (
          <div key={product}>
            {screensOf(product).map(({ name, title }) => (
              <a key={name} href={`#${name}`} aria-current={isOpen(name) ? "page" : undefined}>
                {title}
              </a>
            ))}
          </div>
        ))}
      </nav>
    </>
  );
}

/** Frame around all screens. */
export function Shell(): JSX.Element {
  if (isLeaving.value) return <main />;
  // Screens rely on a client. Only a kept copy, which works offline, shows them before the node has named the user.
  const hasBegun = client.value !== undefined || document.documentElement.hasAttribute(KEPT_COPY);
  const screen = hasBegun ? current.value : undefined;
  const ScreenComponent = screen && (screen.component ?? loaded.value.get(screen.name));
  return (
    <>
      <header class={brand.value === undefined ? "top" : "top branded"}>
        <b class="brand">
          {brand.value?.logo !== undefined && <img src={brand.value.logo} alt="" />}
          {brand.value?.name ?? applicationName}
        </b>
        <Navigation />
        {seesCluster.value ? <StatusLine /> : <div class="status-line" />}
        {seesCluster.value && <HelpLinks />}
        <SettingsMenu />
      </header>
      <ConnectionNotice />
      {clientState.value === "refused" ? <SignIn /> : ScreenComponent ? <ScreenComponent /> : <main />}
      {clientState.value !== "refused" && features.map(({ name, Footer }) => Footer && <Footer key={name} />)}
    </>
  );
}
