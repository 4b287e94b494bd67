/**
 * Follows a page that waits, such as for a payment. It changes the status in place, because a reload would make a
 * screen reader begin again. The browser leaves the page when the wait is over.
 */
export async function pollForChanges(main: HTMLElement): Promise<void> {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 1_000 * Number(main.dataset["refresh"])));
    const news = await load().catch(() => undefined); // The network or the node is away.
    if (news === undefined) continue;
    if (news.movedTo !== undefined) return location.replace(news.movedTo);
    const [status, later] = [main, news.main].map((each) => each?.querySelector("[role=status]"));
    if (news.main?.dataset["refresh"] === undefined || !status || !later) return location.reload();
    if (status.textContent !== later.textContent) status.textContent = later.textContent;
  }
}

/** @returns undefined while the cluster cannot answer */
async function load(): Promise<{ movedTo: string | undefined; main: HTMLElement | null } | undefined> {
  const response = await fetch(location.href);
  if (response.status >= 500 || response.status === 429) return undefined;
  const main = new DOMParser().parseFromString(await response.text(), "text/html").querySelector("main");
  return { movedTo: response.redirected ? response.url : undefined, main };
}
