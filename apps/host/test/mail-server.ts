import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { SMTPServer } from "smtp-server";

export interface ReceivedEmail {
  readonly from: string;
  readonly to: readonly string[];
  /** Headers and content, as they arrived. */
  readonly text: string;
}

/** Mail server for tests. It refuses the mailbox `gone`, and takes the password `p@ss:word`. */
export class TestMailServer {
  readonly received: ReceivedEmail[] = [];
  /** Number of emails that clients have tried to send. */
  attemptCount = 0;
  /** True to refuse every email for the moment. */
  isBusy = false;
  /** Text with which the server refuses every recipient with the code 550; undefined for none. */
  refusal: string | undefined;
  readonly #server: SMTPServer;

  private constructor() {
    this.#server = new SMTPServer({
      authOptional: true,
      disabledCommands: ["STARTTLS"],
      allowInsecureAuth: true,
      onAuth: ({ username, password }, _session, done) =>
        done(password === "p@ss:word" ? null : new Error("wrong password"), { user: username }),
      onRcptTo: ({ address }, _session, done) => {
        this.attemptCount++;
        if (this.isBusy) done(Object.assign(new Error("too busy"), { responseCode: 451 }));
        else if (this.refusal !== undefined) {
          done(Object.assign(new Error(this.refusal), { responseCode: 550 }));
        } else if (address.startsWith("gone@")) {
          done(Object.assign(new Error("no such mailbox"), { responseCode: 550 }));
        } else done();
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
          done();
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
}
