import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test } from "vitest";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";

test.skipIf(!hasBrowser)("the Trade page follows withdrawals through the simulated provider", async () => {
  const exchange = await PageInBrowser.start("apps/trading/dist/main.js");
  onTestFinished(async () => {
    await exchange.close();
    await stopProcesses();
  });
  const page = await exchange.open("trade/BTC-USD");
  await page.getByRole("tab", { name: "Withdrawals" }).click();
  const form = page.getByRole("form", { name: "Withdrawal" });
  const withdraw = async (amount: string, destination: string): Promise<void> => {
    await form.getByLabel("Amount").fill(amount);
    await form.getByLabel("To", { exact: true }).fill(destination);
    await form.getByRole("button", { name: "Withdraw" }).click();
    await form.getByRole("button", { name: `Send ${amount} USD?` }).click();
  };
  const row = (destination: string) => page.getByRole("row").filter({ hasText: destination });

  await withdraw("ten", "<b>DE89</b>");
  expect(await form.getByRole("alert").textContent()).toContain("The amount must be");
  await withdraw("1", "<b>DE89</b>");
  await row("<b>DE89</b>").getByText("completed").waitFor();
  await withdraw("1", "will fail");
  await row("will fail").getByText("the simulated bank knows no such account").waitFor();
  await withdraw("1", "stays unknown");
  await row("stays unknown").getByText("under review").waitFor();
});
