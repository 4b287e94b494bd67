import { ask } from "./person.ts";

/** Has a code sent to an email address. @param name of a visitor who signs up */
export const askForCode = (email: string, name?: string): Promise<unknown> =>
  ask("POST", "/v1/session/code", {
    mail: email,
    page: location.pathname,
    isSignUp: name !== undefined,
    name,
  });

/** Signs in with the code, or the link, of an email. */
export const signInByEmail = (
  proof: { readonly code: string } | { readonly link: string },
): Promise<unknown> => ask("POST", "/v1/session/mail", proof);

export async function signInByPasskey(): Promise<void> {
  const { startAuthentication } = await import("@simplewebauthn/browser");
  const optionsJSON = await ask("POST", "/v1/session/passkey-challenge", {});
  await ask("POST", "/v1/session/passkey", await startAuthentication({ optionsJSON: optionsJSON as never }));
}

export async function signUpByPasskey(name: string): Promise<void> {
  const { startRegistration } = await import("@simplewebauthn/browser");
  const optionsJSON = await ask("POST", "/v1/session/new-passkey-challenge", { name });
  const response = await startRegistration({ optionsJSON: optionsJSON as never });
  await ask("POST", "/v1/session/new-passkey", { name, response, label: "from sign-up" });
}

/** Adds a passkey of this device for the signed-in user. */
export async function addPasskey(label: string): Promise<void> {
  const { startRegistration } = await import("@simplewebauthn/browser");
  const optionsJSON = await ask("POST", "/v1/passkeys/challenge", {});
  const response = await startRegistration({ optionsJSON: optionsJSON as never });
  await ask("POST", "/v1/passkeys", { label, response });
}
