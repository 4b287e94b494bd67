/** The error for an administrative request that a node answered with a refusal. */
export function refusal(answer: object): Error {
  if ("error" in answer) {
    const { code, message } = answer.error as { code: string; message: string };
    return new Error(`${code}: ${message}`);
  }
  return new Error(`the node answered ${JSON.stringify(answer)}`);
}
