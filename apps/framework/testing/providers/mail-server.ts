import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { SMTPServer } from "smtp-server";
import type { Random } from "../drawing/random.ts";

export interface ReceivedEmail {
  readonly from: string;
  readonly to: readonly string[];
  /** Headers and content, as they arrived. */
  readonly text: string;
}

/**
 * Mail server for tests. It takes the password `p@ss:word`, and repeats the address in its replies as Postfix does. Mailboxes that
 * begin with `gone` do not exist, those with `full` are deferred each time, and those with `slow` get no reply.
 */
export class TestMailServer {
  readonly received: ReceivedEmail[] = [];
  /** Called with each email that it accepts. */
  onEmail: (email: ReceivedEmail) => void = () => {};
  /** Number of emails that clients have tried to send. */
  attemptCount = 0;
  /** True to refuse every email for the moment. */
  isBusy = false;
  /** Text with which the server refuses every recipient with the code 550; undefined for none. */
  refusal: string | undefined;
  /** While set, it defers some emails, and accepts some without saying so (RFC 5321, 6.1). */
  faults: Random | undefined;
  readonly #server: SMTPServer;

  private constructor() {
    this.#server = new SMTPServer({
      name: "mail.example",
      authOptional: true,
      disabledCommands: ["STARTTLS"],
      disableReverseLookup: true,
      allowInsecureAuth: true,
      socketTimeout: 600_000,
      closeTimeout: 1_000,
      onAuth: ({ username, password }, _session, done) =>
        done(password === "p@ss:word" ? null : new Error("wrong password"), { user: username }),
      onRcptTo: ({ address }, _session, done) => {
        this.attemptCount++;
        if (!address.startsWith("slow")) done(this.#refusalOf(address));
      },
      onData: (stream, { envelope }, done) => {
        const chunks: Buffer[] = [];
        stream.on("data", (chunk: Buffer) => chunks.push(chunk));
        stream.on("end", () => {
          const { mailFrom, rcptTo } = envelope;
          this.received.push({
            from: mailFrom === false ? "" : mailFrom.address,
            to: rcptTo.map(({ address }) => address),
            text: Buffer.concat(chunks).toString(),
          });
          this.onEmail(this.received.at(-1)!);
          done(this.faults?.chance(0.05) === true ? reply(421, "4.4.2 Connection lost") : undefined);
        });
      },
    });
    this.#server.on("error", () => undefined); // Clients are killed in tests.
  }

  static async start(): Promise<TestMailServer> {
    const server = new TestMailServer();
    server.#server.listen(0, "127.0.0.1");
    await once(server.#server.server, "listening");
    return server;
  }

  get port(): number {
    return (this.#server.server.address() as AddressInfo).port;
  }

  stop(): Promise<void> {
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }

  #refusalOf(address: string): Error | undefined {
    const rejected = `<${address}>: Recipient address rejected`;
    if (this.isBusy) return reply(451, "too busy");
    if (this.refusal !== undefined) return reply(550, this.refusal);
    if (address.startsWith("gone")) return reply(550, `5.1.1 ${rejected}: no such mailbox`);
    if (address.startsWith("full")) return reply(452, `4.2.2 ${rejected}: over quota`);
    return this.faults?.chance(0.1) === true ? reply(450, `4.2.0 ${rejected}: greylisted`) : undefined;
  }
}

const reply = (responseCode: number, text: string): Error => Object.assign(new Error(text), { responseCode });
