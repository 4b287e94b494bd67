// A new sign-in ends the session and its connection, which may unmount the screen. So the waiting action lives outside it.
import { person, signInMethods } from "@lockstep/web/page/session/person.ts";
import { enter } from "@lockstep/web/page/session/session.ts";
import { askForCode, signInByEmail, signInByPasskey } from "@lockstep/web/page/session/sign-in-steps.ts";
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Button, type Customer, Form, Panel, TextField, useQuery, useText } from "../kit.tsx";

interface Waiting {
  readonly principalId: number | undefined;
  readonly retry: () => Promise<unknown>;
  readonly cancel: () => void;
  /** Set if the action has failed after the sign-in. */
  readonly failure?: string;
}

const waiting = signal<Waiting>();

/** Runs an action, and again after a new sign-in if the node asks for one. */
export async function confirmed(action: () => Promise<unknown>): Promise<void> {
  try {
    await action();
  } catch (error) {
    if ((error as { readonly code?: string }).code !== "SIGN_IN_AGAIN") throw error;
    await new Promise((resolve, reject) => {
      const cancel = (): void => reject(new Error(waiting.peek()?.failure ?? "Cancelled."));
      waiting.value = {
        principalId: person.peek()?.principalId,
        retry: () => action().then(resolve),
        cancel,
      };
    });
  }
}

export function FreshSignIn({ principalId }: Pick<Customer, "principalId">): JSX.Element | null {
  return waiting.value?.principalId === principalId ? (
    <Dialog {...waiting.value} principalId={principalId} />
  ) : null;
}

function Dialog(props: Waiting & { readonly principalId: number }): JSX.Element {
  const { principalId, retry, cancel, failure } = props;
  const identities = useQuery("access.identities", { principalId }).data?.identities ?? [];
  const identityOf = (kind: string): string | undefined =>
    identities.find((each) => each.kind === kind)?.identity;
  const [mail, code] = [identityOf("mail"), useText()];
  const [isSent, setSent] = useState(false);
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const close = (): void => {
    cancel();
    waiting.value = undefined;
  };
  const prove = (signIn: () => Promise<unknown>) => async (): Promise<void> => {
    await signIn();
    waiting.value = undefined;
    await enter();
    await retry().catch(({ message }: Error) => (waiting.value = { ...props, failure: message }));
  };
  const ways = {
    ...(mail !== undefined && { "Email me a code": () => askForCode(mail).then(() => setSent(true)) }),
    ...(identityOf("passkey") !== undefined && { "Use a passkey": prove(signInByPasskey) }),
  };
  return (
    <dialog ref={dialog} aria-label="Confirmation" onClose={close}>
      <Panel title={failure === undefined ? "Confirm that it is you" : "This did not work"}>
        {failure !== undefined ? (
          <p class="complaint">{failure}</p>
        ) : isSent ? (
          <Form key="code" actions={{ Confirm: prove(() => signInByEmail({ code: code.value })) }}>
            <TextField label="Sign-in code" placeholder={`sent to ${mail}`} {...code} />
          </Form>
        ) : (
          <Form actions={ways} />
        )}
        {failure === undefined && identityOf("provider") !== undefined && (
          <a href={`/v1/session/provider?page=${encodeURIComponent(location.pathname)}`}>
            Sign in with {signInMethods.value?.provider}, then try again
          </a>
        )}
        <p>
          <Button onClick={close}>Close</Button>
        </p>
      </Panel>
    </dialog>
  );
}
