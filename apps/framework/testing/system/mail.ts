import { TestMailServer } from "../providers/mail-server.ts";

/** Starts the mail server of a run; pass it to `stage.shared`. @returns it with the nodes' options */
export async function openMail(): Promise<{
  readonly mail: TestMailServer;
  readonly args: readonly string[];
}> {
  const mail = await TestMailServer.start();
  return { mail, args: ["--mail", `smtp://127.0.0.1:${mail.port}`, "--mail-from", "office@venue.example"] };
}
