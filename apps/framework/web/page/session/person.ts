import { type Signal, signal } from "@preact/signals";

/** Sign-in methods that the node offers. */
export interface SignInMethods {
  readonly mail: boolean;
  readonly passkey: boolean;
  /** True if visitors may create an account. */
  readonly signUp?: boolean;
  /** Host of the identity provider. */
  readonly provider?: string;
}

/** Signed-in user, with the key of the browser's session. */
export interface Person {
  readonly principalId: number;
  readonly roles: readonly string[];
  readonly name: string;
  readonly kind: string;
  readonly identity: string;
  readonly key: string;
  readonly secret: string;
}

/** Undefined where only API keys open the page. */
export const signInMethods: Signal<SignInMethods | undefined> = signal();
/** Undefined for a page that was opened with an API key, or not at all. */
export const person: Signal<Person | undefined> = signal();

/** Asks the node for the user of the browser's session. */
export async function findPerson(): Promise<Person | undefined> {
  try {
    const found = (await ask("GET", "/v1/session")) as { ways: SignInMethods; session?: Person };
    // Without a secure context, a browser signs no requests and has no passkeys.
    signInMethods.value = isSecureContext ? found.ways : undefined;
    person.value = isSecureContext ? found.session : undefined;
  } catch {
    person.value = undefined; // An application without principals, or a node that does not answer.
  }
  return person.peek();
}

/** Ends the session of this browser, or of all browsers of the person. */
export async function leave(isEverywhere: boolean): Promise<void> {
  person.value = undefined;
  await ask("DELETE", `/v1/session?everywhere=${isEverywhere}`);
}

/** Sends a request with the browser's cookie to the node that served the page. */
export async function ask(method: string, path: string, body?: object): Promise<unknown> {
  const reply = await fetch(path, {
    method,
    ...(body === undefined
      ? {}
      : { headers: { "content-type": "application/json" }, body: JSON.stringify(body) }),
  });
  const answer = (await reply.json()) as { readonly detail?: string; readonly code?: string };
  if (!reply.ok) throw Object.assign(new Error(answer.detail ?? reply.statusText), { code: answer.code });
  return answer;
}
