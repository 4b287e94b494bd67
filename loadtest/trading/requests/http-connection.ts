import { connect, type Socket } from "node:net";

export interface HttpRequest {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  /** ASCII only. */
  readonly body?: string;
}

/**
 * A keep-alive connection with one request in flight, for answers with a `Content-Length`. autocannon connects anew for
 * every run, and a busy node accepts connections slowly, so a short run of it would measure that.
 */
export class HttpConnection {
  readonly socket: Socket;
  private readonly host: string;
  private received = "";
  private waiting: { resolve(body: string): void; reject(error: Error): void } | undefined;

  constructor(url: string) {
    const { host, hostname, port } = new URL(url);
    this.host = host;
    this.socket = connect({ host: hostname, port: Number(port), noDelay: true })
      .setEncoding("latin1") // A character for each byte, as `Content-Length` counts.
      .on("data", (text: string) => this.onData(text))
      .on("error", (error) => this.waiting?.reject(error))
      .on("close", () => this.waiting?.reject(new Error(`${url} has closed a connection`)));
  }

  /** @returns the answer's body */
  send(method: string, { path, headers, body }: HttpRequest): Promise<string> {
    let head = `${method} ${path} HTTP/1.1\r\nhost: ${this.host}\r\n`;
    for (const [name, value] of Object.entries(headers)) head += `${name}: ${value}\r\n`;
    return new Promise((resolve, reject) => {
      this.waiting = { resolve, reject };
      const rest = body === undefined ? "\r\n" : `content-length: ${body.length}\r\n\r\n${body}`;
      this.socket.write(head + rest, (error) => error && reject(error));
    });
  }

  private onData(text: string): void {
    this.received += text;
    const headEnd = this.received.indexOf("\r\n\r\n");
    if (headEnd < 0) return;
    const [head, body] = [this.received.slice(0, headEnd), this.received.slice(headEnd + 4)];
    const length = /^content-length: (\d+)/im.exec(head)?.[1];
    if (length === undefined) return this.waiting?.reject(new Error(`an answer has no length: ${head}`));
    if (body.length < Number(length)) return;
    this.received = "";
    this.waiting?.resolve(body);
  }
}
