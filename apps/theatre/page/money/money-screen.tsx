import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { client } from "@lockstep/web/page/session/session.ts";
import { place } from "@lockstep/web/page/shell/shell.tsx";
import { saveFile } from "../saved-file.ts";
import { staffFetch } from "../staff-fetch.ts";
import { counterGuest } from "../tickets/counter-guest.ts";
import "../tickets/tickets.css";

const ROOT = "/staff/money";
/** Address of the answer to a form, so that Back and the link "Accounting" lead away from it. A reload opens the first page. */
const ANSWER = "answer";

/** Shows the pages below `/staff/money` inside the web UI. The node writes them, so they also work without scripts. */
export function MoneyScreen(): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const shownPath = useRef(ROOT);
  const shownPlace = useRef<string>(undefined);
  const isSending = useRef(false);
  const complaint = useSignal<string>();

  async function load(screen: string, path: string, form?: URLSearchParams | FormData): Promise<void> {
    const response = await staffFetch(path, "text/html", form);
    const next = response.headers.get("location");
    if (next !== null) return load(screen, next);
    const file = /filename="(.+)"/.exec(response.headers.get("content-disposition") ?? "")?.[1];
    if (file !== undefined) return saveFile(file, await response.blob());
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    if (screenOfAddress() !== screen) return; // A late answer must not pull the user back from another screen.
    const parts = page.querySelectorAll("#staff-page-style, .staff-page");
    if (parts.length === 0) throw new Error(`The node answered with status ${response.status}.`);
    // Without the web UI, these pages have no script that could print.
    page.querySelector("[data-prints]")?.removeAttribute("hidden");
    frame.current?.replaceChildren(...parts);
    addCounterGuest(frame.current?.querySelector("#invoice"));
    frame.current?.focus({ preventScroll: true });
    frame.current?.parentElement?.scrollTo(0, 0);
    shownPath.current = path;
    if (form === undefined && path === pathOf(place.peek())) shownPlace.current = place.peek();
    else {
      shownPlace.current = form === undefined ? encodeURIComponent(path.slice(ROOT.length)) : ANSWER;
      location.hash = `money/${shownPlace.current}`;
    }
  }

  function open(path: string, form?: URLSearchParams | FormData): void {
    if (form !== undefined && isSending.current) return;
    isSending.current = form !== undefined;
    complaint.value = undefined;
    load(screenOfAddress(), path, form)
      .catch((error: unknown) => (complaint.value = (error as Error).message))
      .finally(() => (isSending.current = false));
  }

  useEffect(() => {
    if (client.value !== undefined && place.value !== shownPlace.current) open(pathOf(place.value));
  }, [place.value, client.value]);

  const onClick = (event: MouseEvent): void => {
    if ((event.target as Element).matches("[data-prints]")) return print();
    const path = (event.target as Element).closest("a")?.getAttribute("href");
    if (path?.startsWith(ROOT) !== true || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    open(path.split("#", 1)[0]!);
  };
  const onSubmit = (event: SubmitEvent): void => {
    event.preventDefault();
    const { submitter } = event;
    const form = event.target as HTMLFormElement;
    const setting = (name: string): string | null =>
      submitter?.getAttribute(`form${name}`) ?? form.getAttribute(name);
    const path = setting("action") ?? shownPath.current.split("?", 1)[0]!;
    const fields = new FormData(form, submitter);
    if (setting("enctype") === "multipart/form-data") return open(path, fields);
    const texts = new URLSearchParams([...fields] as [string, string][]);
    if (setting("method") === "post") open(path, texts);
    else if (setting("method") !== "dialog") open(`${path}?${texts.toString()}`);
  };
  return (
    <main class="money-screen scroll">
      {complaint.value !== undefined && (
        <p role="alert" class="empty complaint">
          {complaint.value}
        </p>
      )}
      <div ref={frame} tabIndex={-1} onClick={onClick} onSubmit={onSubmit} />
    </main>
  );
}

/** Fills in what the clerk has typed at the counter. In the page's address, it would reach logs and the browser's history. */
function addCounterGuest(invoice: HTMLFormElement | null | undefined): void {
  const guest = counterGuest();
  if (!invoice || guest === undefined) return;
  const field = (name: string): HTMLInputElement => invoice.elements.namedItem(name) as HTMLInputElement;
  if (field("hold").value === guest.holdId) {
    [field("recipient").value, field("mail").value] = [guest.name, guest.mail];
  }
}

const screenOfAddress = (): string => location.hash.split("/", 1)[0]!;

/** Converts the part of the address after `#money/` into the path of a page. */
function pathOf(encoded: string): string {
  const rest = new URLSearchParams(`rest=${encoded}`).get("rest")!;
  return /^[/?]/.test(rest) && !rest.includes("..") ? ROOT + rest : ROOT;
}
