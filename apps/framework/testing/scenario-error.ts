/** A scenario had an unexpected outcome; the message describes it completely. */
export class ScenarioError extends Error {
  override readonly name = "ScenarioError";

  constructor(message: string, cause?: unknown) {
    // The message is complete; a stack adds nothing.
    const origin = cause instanceof ScenarioError ? cause.cause : cause;
    super(message, origin === undefined ? undefined : { cause: origin });
  }
}
