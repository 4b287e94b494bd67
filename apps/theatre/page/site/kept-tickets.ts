import workerUrl from "./offline-worker.ts?worker&url";

/** Keeps the page with the tickets on the device, because a guest may have no network at the door. */
export async function keepTickets(): Promise<void> {
  if (!("serviceWorker" in navigator)) return; // Browsers offer it only over https.
  if (document.querySelector(".tickets li") === null) return void (await caches.delete("tickets"));
  await navigator.serviceWorker.register(workerUrl, { scope: "/" });
  const files = document.querySelectorAll<HTMLLinkElement | HTMLImageElement>("link[href^='/'], [src^='/']");
  const paths = Array.from(files, (file) => file.getAttribute("href") ?? file.getAttribute("src")!);
  const cache = await caches.open("tickets");
  const page = await fetch("/tickets?said=keptCopy");
  if (!page.ok) return;
  await cache.addAll([...new Set(paths)]);
  await cache.put("/tickets", page);
  for (const kept of await cache.keys()) {
    const { pathname } = new URL(kept.url);
    if (pathname !== "/tickets" && !paths.includes(pathname)) await cache.delete(kept); // Files of an earlier build.
  }
}
