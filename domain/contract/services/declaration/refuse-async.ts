/** @param handler its name in the message @throws TypeError if a handler has answered with a promise */
export function refuseAsync(answer: unknown, handler: string): void {
  if (!(answer instanceof Promise)) return;
  // The handler has failed already, and its later exception must not end the process.
  answer.catch(() => undefined);
  throw new TypeError(`${handler} must not be async: start an effect instead`);
}
