// Under `lockstep dev`, reloads the page when its node has restarted or a screen has changed.

const POLL_MS = 500;
const shown: string = document.querySelector<HTMLMetaElement>('meta[name="revision"]')!.content;

async function poll(): Promise<void> {
  const revision = await fetch("/assets/ui/revision")
    .then((reply) => (reply.ok ? reply.text() : shown))
    .catch(() => shown); // The node restarts, and the page says so.
  if (revision === shown) setTimeout(() => void poll(), POLL_MS);
  else location.reload();
}

void poll();
