import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test } from "vitest";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";

test.skipIf(!hasBrowser)("the page says that it lacks the fills until it has loaded them", async () => {
  const exchange = await PageInBrowser.start("apps/trading/dist/main.js");
  onTestFinished(async () => {
    await exchange.close();
    await stopProcesses();
  });
  const page = await exchange.open("trade/BTC-USD");
  let isFailing = true;
  await page.routeWebSocket(/\/v1\/ws/, (socket) => {
    const gateway = socket.connectToServer();
    socket.onMessage((frame) => {
      for (const request of [JSON.parse(String(frame)) as { id: unknown; query?: string }].flat()) {
        const error = { status: 500, code: "INTERNAL", detail: "The disk has failed." };
        if (!isFailing || request.query !== "exchange.fills") gateway.send(JSON.stringify(request));
        else socket.send(JSON.stringify({ type: "error", id: request.id, error }));
      }
    });
  });
  await page.reload();
  const notice = page.locator(".connection-notice");
  await notice.getByText("The disk has failed.").waitFor();
  expect(await notice.textContent()).toContain("Could not load your fills");
  isFailing = false;
  await notice.getByText("The disk has failed.").waitFor({ state: "hidden" });
});
