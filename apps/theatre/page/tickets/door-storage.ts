// What the door keeps on the device, so that it opens and gives the same verdicts after a reload without a network.
import { effect } from "@preact/signals";
import { clientState } from "@lockstep/web/page/session/session.ts";
import type { Hall } from "../box-office/hall/hall.ts";
import type { ShowSummary } from "../box-office/show-feed.ts";
import type { Entrances } from "./door-entrances.ts";
import type { KnownTicket } from "./door-list.ts";

/** What the door has loaded. */
export interface StoredDoor {
  readonly publicKey: string;
  readonly shows: readonly ShowSummary[];
  readonly halls: readonly Hall[];
  readonly lists: readonly {
    readonly showId: number;
    readonly tickets: readonly KnownTicket[];
    /** Absent in what an earlier release has stored. */
    readonly entrances?: Entrances;
  }[];
}

/** The quota that a door admits to. It counts only while the door has that show. */
export interface ChosenDoor {
  readonly showId: number;
  readonly sectionNumber: number;
}

/** Cache with the page and its files, from which `offline-worker.ts` answers. */
export const PAGE_CACHE = "door";
/** A large hall's tickets exceed `localStorage`. */
const LIST_CACHE = "door-list";
const LIST_PATH = "/door-list";
const CHANGES = "lockstep.door-changes";
const CHOSEN_SHOW = "lockstep.door-show";
const CHOSEN_DOOR = "lockstep.door-entrance";

export async function storeDoor(door: StoredDoor): Promise<void> {
  await (await caches.open(LIST_CACHE)).put(LIST_PATH, Response.json(door));
}

export async function storedDoor(): Promise<StoredDoor | undefined> {
  return (await caches.match(LIST_PATH, { cacheName: LIST_CACHE }))?.json() as
    | Promise<StoredDoor>
    | undefined;
}

/** Stores the tickets that have had a verdict since the lists were loaded. */
export function storeChanges(tickets: readonly KnownTicket[]): void {
  localStorage.setItem(CHANGES, JSON.stringify(tickets));
}

export function storedChanges(): KnownTicket[] {
  return JSON.parse(localStorage.getItem(CHANGES) ?? "[]") as KnownTicket[];
}

export function storeChosenShow(showId: number): void {
  sessionStorage.setItem(CHOSEN_SHOW, String(showId));
}

export function storedChosenShow(): number | undefined {
  const text = sessionStorage.getItem(CHOSEN_SHOW);
  return text === null ? undefined : Number(text);
}

export function storeChosenDoor(door: ChosenDoor): void {
  sessionStorage.setItem(CHOSEN_DOOR, JSON.stringify(door));
}

export function storedChosenDoor(): ChosenDoor | undefined {
  return (JSON.parse(sessionStorage.getItem(CHOSEN_DOOR) ?? "null") as ChosenDoor | null) ?? undefined;
}

/** Deletes all of it whenever nobody is signed in. Scans that wait for their report stay. */
export function forgetDoorAtSignOut(): void {
  effect(() => {
    if (clientState.value !== "refused") return;
    localStorage.removeItem(CHANGES);
    sessionStorage.removeItem(CHOSEN_SHOW);
    sessionStorage.removeItem(CHOSEN_DOOR);
    if (isSecureContext) void Promise.all([caches.delete(LIST_CACHE), caches.delete(PAGE_CACHE)]);
  });
}
