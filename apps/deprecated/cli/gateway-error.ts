/** The gateway refused, or none answered; `message` is for the terminal. */
export class GatewayError extends Error {
  override readonly name = "GatewayError";
  readonly code: string;
  readonly status: number;
  /** The gateway's answer; undefined when there was none. */
  readonly problem: Readonly<Record<string, unknown>> | undefined;

  constructor(status: number, code: string, message: string, problem?: Readonly<Record<string, unknown>>) {
    super(message);
    this.status = status;
    this.code = code;
    this.problem = problem;
  }
}
