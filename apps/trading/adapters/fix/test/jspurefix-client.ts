import { setTimeout as sleep } from "node:timers/promises";
import "reflect-metadata";
import {
  AsciiSession,
  EmptyLogFactory,
  type EngineFactory,
  type IJsFixConfig,
  type ISessionDescription,
  type MsgView,
  SessionLauncher,
} from "jspurefix";

/** A program with jspurefix and the settings of its README. It connects again whenever its session ends. */
export class JspurefixClient {
  /** ExecID of each trade report, and the types of the messages that reject something. */
  readonly fills: string[] = [];
  readonly faults: string[] = [];
  logonCount = 0;
  #session: Session | undefined;
  #launcher: SessionLauncher | undefined;
  #isStopped = false;

  constructor(port: number, senderSubId: string) {
    const description = {
      application: {
        type: "initiator",
        name: "test",
        tcp: { host: "127.0.0.1", port },
        protocol: "ascii",
        dictionary: "qf44",
      },
      Username: "dev",
      Password: "any",
      EncryptMethod: 0,
      ResetSeqNumFlag: true,
      HeartBtInt: 30,
      SenderCompId: "JSPUREFIX",
      SenderSubID: senderSubId,
      TargetCompID: "LOCKSTEP",
      BeginString: "FIX.4.4",
    };
    this.#run(description as unknown as ISessionDescription).catch((error: unknown) =>
      this.faults.push(String(error)),
    );
  }

  buy(id: string): void {
    const order = {
      ClOrdID: id,
      Instrument: { Symbol: "BTC-USD" },
      Side: "1",
      TransactTime: new Date(),
      OrderQtyData: { OrderQty: 1 },
      OrdType: "2",
      Price: 3_000,
      TimeInForce: "0",
    };
    this.#session!.submit(order);
  }

  stop(): void {
    this.#isStopped = true;
    this.#launcher?.stop();
  }

  async #run(description: ISessionDescription): Promise<void> {
    while (!this.#isStopped) {
      this.#launcher = new Launcher(description, (config) => (this.#session = new Session(config, this)));
      await this.#launcher.run();
      await sleep(200);
    }
  }
}

class Launcher extends SessionLauncher {
  readonly #makeSession: (config: IJsFixConfig) => Session;

  constructor(description: ISessionDescription, makeSession: (config: IJsFixConfig) => Session) {
    super(description, null, new EmptyLogFactory());
    this.#makeSession = makeSession;
  }

  protected override makeFactory(): EngineFactory {
    return { makeSession: this.#makeSession };
  }
}

class Session extends AsciiSession {
  readonly #client: JspurefixClient;

  constructor(config: IJsFixConfig, client: JspurefixClient) {
    super(config);
    this.#client = client;
  }

  submit(order: object): void {
    this.send("D", order);
  }

  protected onApplicationMsg(type: string, view: MsgView): void {
    if (view.getString(150) === "F") this.#client.fills.push(view.getString(17)!);
    else if (view.getString(150) !== "0" && view.getString(150) !== "I") {
      this.#client.faults.push(`${type} ${view.getString(58)}`);
    }
  }

  protected onDecoded(type: string, text: string): void {
    if (type === "3") this.#client.faults.push(text);
  }

  protected onEncoded(type: string, text: string): void {
    this.onDecoded(type, text);
  }

  protected onReady(): void {
    this.#client.logonCount++;
  }

  protected onLogon(): boolean {
    return true;
  }

  protected onStopped(): void {}
}
