import { once } from "node:events";

export const symbol = "BTCUSD";

/**
 * Makes calls one after the other, and prints each with its outcome. After the first ones it waits for a line: meanwhile
 * the test kills the leader.
 *
 * @param {Record<string, () => Promise<unknown>>} first
 * @param {Record<string, () => Promise<unknown>>} rest
 */
export async function run(first, rest) {
  await makeAll(first);
  console.log("waiting");
  await once(process.stdin, "data");
  await makeAll(rest);
  process.exit(0); // Some libraries keep their connections.
}

async function makeAll(calls) {
  for (const [call, make] of Object.entries(calls)) {
    let outcome = "ok";
    try {
      await withTimeout(make());
    } catch (error) {
      outcome = String(error?.message ?? error?.body?.msg ?? JSON.stringify(error)).slice(0, 300);
    }
    console.log(JSON.stringify({ call, outcome }));
  }
}

function withTimeout(promise) {
  const late = new Promise((_resolve, reject) => {
    setTimeout(() => reject(new Error("no answer within 30 s")), 30_000).unref();
  });
  return Promise.race([promise, late]);
}

/** Fails with what is there instead. */
export function check(isRight, found) {
  if (!isRight) throw new Error(`unexpected: ${JSON.stringify(found)}`);
}

/**
 * Waits for the first message of a subscription. The libraries do not tell when it is in force: what it reports is caused
 * again and again.
 */
export async function caused(message, cause) {
  message.catch(() => {}); // It is awaited below.
  let isThere = false;
  while (!isThere) {
    await cause();
    const late = new Promise((resolve) => setTimeout(resolve, 1_000, false));
    isThere = await Promise.race([message.then(() => true), late]);
  }
  return message;
}

/** A promise, and the function that resolves it. */
export function settled() {
  let resolve;
  const promise = new Promise((settle) => (resolve = settle));
  return { promise, resolve };
}
