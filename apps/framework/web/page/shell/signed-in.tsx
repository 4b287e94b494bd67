import { type Signal, signal, useSignalEffect } from "@preact/signals";
import type { JSX } from "preact";
import { LinkButton } from "../controls/buttons.tsx";
import { ConfirmButton } from "../controls/confirm-button.tsx";
import { person, signInMethods } from "../session/person.ts";
import type { Reply } from "../session/reply.ts";
import { client } from "../session/session.ts";
import { addPasskey } from "../session/sign-in-steps.ts";
import { showingFailure } from "../session/failed-loads.ts";

type Identity = Reply<"access.identities">["identities"][number];

const identities: Signal<readonly Identity[]> = signal([]);
const complaint: Signal<string | undefined> = signal();

async function load(): Promise<void> {
  const [from, principalId] = [client.peek(), person.peek()?.principalId];
  if (from === undefined || principalId === undefined) return;
  identities.value = (await from.query("access.identities", { principalId })).identities;
}

/** Changes the passkeys, and shows the reason if that fails. */
async function change(step: () => Promise<unknown>): Promise<void> {
  complaint.value = undefined;
  try {
    await step();
    await load();
  } catch (error) {
    complaint.value = (error as Error).message;
  }
}

/** Part of the menu for a person: name, and the passkeys that open the page. */
export function SignedIn(): JSX.Element | null {
  useSignalEffect(() => {
    if (client.value !== undefined && person.value !== undefined) {
      void showingFailure("your passkeys", load());
    }
  });
  if (person.value === undefined) return null;
  const { name, identity, kind } = person.value;
  const passkeys = identities.value.filter((each) => each.kind === "passkey");
  const hasName = !/^[\d.]+$|^\[/.test(location.hostname);
  return (
    <section aria-label="Signed in" class="signed-in">
      <p>
        Signed in as <b>{name}</b>
        {kind === "mail" && ` (${identity})`}
      </p>
      <ul>
        {passkeys.map(({ identity: id, label }) => (
          <li key={id}>
            Passkey {label}
            <ConfirmButton
              look={LinkButton}
              aria-label={`Remove passkey ${label}`}
              text="Remove"
              question="Remove permanently?"
              onConfirm={() =>
                void change(() =>
                  client.peek()!.command("access.unlink-identity", { kind: "passkey", identity: id }),
                )
              }
            />
          </li>
        ))}
      </ul>
      {signInMethods.value?.passkey === true && hasName && (
        <button
          type="button"
          class="link-button"
          onClick={() => void change(() => addPasskey(`added ${new Date().toLocaleDateString()}`))}
        >
          Add a passkey
        </button>
      )}
      {complaint.value !== undefined && (
        <p role="alert" class="complaint">
          {complaint.value}
        </p>
      )}
    </section>
  );
}
