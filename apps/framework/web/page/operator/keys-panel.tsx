import type { access, LockstepClient } from "@lockstep/gateway/client";
import { type Signal, signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { submitted } from "../controls/bound.ts";
import { SmallButton } from "../controls/buttons.tsx";
import { Choice } from "../controls/choice.tsx";
import { ConfirmButton } from "../controls/confirm-button.tsx";
import { PanelHead } from "../controls/panel-head.tsx";
import { TextField } from "../controls/text-field.tsx";
import type { Reply } from "../session/reply.ts";
import { http } from "../session/http.ts";
import { client, isOnline } from "../session/session.ts";
import type { Labels } from "../shell/features.ts";
import { dateText } from "../units/time.ts";
import { operate } from "./operate.ts";
import { showingFailure } from "../session/failed-loads.ts";

type Key = Reply<"access.api-keys">["keys"][number];

type Limits = Pick<Key, "rights" | "accounts" | "addresses">;

const RIGHTS: readonly (readonly [access.KeyRights, string])[] = [
  ["read", "Read"],
  ["trade", "Trade"],
  ["moveMoney", "Move money"],
  ["operate", "Operate"],
];

const people: Signal<Reply<"access.principals">["principals"]> = signal([]);
const hasMorePeople = signal(false);
const owner = signal(0);
const keys: Signal<readonly Key[]> = signal([]);
const newLimits: Signal<Limits> = signal({ rights: ["read", "trade"], accounts: "", addresses: "" });
/** Secret of the new key, which the cluster shows once. */
const made: Signal<{ readonly keyId: string; readonly secret: string } | undefined> = signal();

async function load(principalId: number): Promise<void> {
  const from = client.peek();
  if (from === undefined || !isOnline.peek()) return;
  await loadPeople(from, people.peek().length);
  if (principalId === 0) {
    owner.value ||= people.peek()[0]?.principalId ?? 0;
    return;
  }
  const list = await from.query("access.api-keys", { principalId });
  if (owner.peek() === principalId) keys.value = list.keys; // The operator may have chosen another meanwhile.
}

/** Loads whole pages, until there are this many. */
async function loadPeople(from: LockstepClient, count: number): Promise<void> {
  let { principals, isLast } = await from.query("access.principals", {});
  while (!isLast && principals.length < count) {
    const page = await from.query("access.principals", { afterPrincipalId: principals.at(-1)!.principalId });
    [principals, isLast] = [[...principals, ...page.principals], page.isLast];
  }
  [people.value, hasMorePeople.value] = [principals, !isLast];
}

interface KeysPanelProps {
  /** The application's own names of rights. */
  readonly labels?: Labels;
}

/** API keys of a person or program: lists, makes, limits and revokes them. */
export function KeysPanel({ labels = {} }: KeysPanelProps): JSX.Element {
  const principalId = owner.value;
  useEffect(() => void showingFailure("the API keys", load(principalId)), [principalId, isOnline.value]);
  const limits = newLimits.value;
  const { rights } = limits;
  const make = (): void => {
    if (rights.length === 0) return;
    void operate("Key created. Copy the secret now: it is not shown again.", async () => {
      const body = { principalId, ...limits };
      made.value = (await http.peek()!.command("keys", body)) as unknown as NonNullable<typeof made.value>;
      await load(principalId);
    });
  };
  return (
    <section aria-label="API keys">
      <PanelHead title="API keys" />
      <form class="row-form" onSubmit={submitted(make)}>
        <Choice
          label="Owner"
          options={people.value.map((each) => [each.principalId, each.name] as const)}
          value={principalId}
          onChange={(id) => ([owner.value, keys.value] = [id, []])}
        />
        {hasMorePeople.value && (
          <SmallButton
            onClick={() =>
              void showingFailure("the users", loadPeople(client.peek()!, 2 * people.peek().length))
            }
          >
            More owners
          </SmallButton>
        )}
        <LimitFields limits={newLimits} labels={labels} />
        <SmallButton type="submit" disabled={rights.length === 0 || principalId === 0}>
          Create key
        </SmallButton>
      </form>
      {made.value !== undefined && (
        <p class="empty">
          Key {made.value.keyId}, secret <code>{made.value.secret}</code>
        </p>
      )}
      <ul class="managed-list">
        {keys.value
          .filter(({ isRevoked }) => !isRevoked)
          .map((key) => (
            <KeyRow key={key.keyId} of={key} labels={labels} />
          ))}
      </ul>
    </section>
  );
}

interface KeyProps {
  readonly of: Key;
  readonly labels: Labels;
}

function KeyRow({ of: key, labels }: KeyProps): JSX.Element {
  const { keyId } = key;
  const isEditing = useSignal(false);
  const revoke = (): void =>
    void operate(`${keyId} was revoked.`, async (from) => {
      await from.command("access.revoke-api-key", { keyId });
      await load(owner.peek());
    });
  return (
    <li>
      <span>
        {keyId} <span class="dim">{limitsText(key, labels)}</span>
      </span>
      <SmallButton aria-expanded={isEditing.value} onClick={() => (isEditing.value = !isEditing.peek())}>
        Restrict
      </SmallButton>
      <ConfirmButton text="Revoke" question="Revoke permanently?" onConfirm={revoke} />
      {isEditing.value && <LimitsForm of={key} labels={labels} onSaved={() => (isEditing.value = false)} />}
    </li>
  );
}

/** Form that begins with a key's stored limits, and keeps its expiry. */
function LimitsForm({ of: key, labels, onSaved }: KeyProps & { readonly onSaved: () => void }): JSX.Element {
  const { keyId, accounts, addresses, expiresAtUs } = key;
  const rights = key.rights.length === 0 ? RIGHTS.map(([right]) => right) : key.rights;
  const limits = useSignal<Limits>({ rights, accounts, addresses });
  const save = (): void =>
    void operate(`The limits of ${keyId} were saved.`, async (from) => {
      const expiry = expiresAtUs === undefined ? {} : { expiresAtUs };
      await from.command("access.limit-api-key", { keyId, ...limits.peek(), ...expiry });
      await load(owner.peek());
      onSaved();
    });
  return (
    <form class="row-form" aria-label={`Limits of ${keyId}`}>
      <LimitFields limits={limits} stored={key} labels={labels} />
      <ConfirmButton
        type="submit"
        disabled={limits.value.rights.length === 0}
        text="Save limits"
        question="Apply these limits?"
        onConfirm={save}
      />
    </form>
  );
}

interface LimitFieldsProps {
  readonly limits: Signal<Limits>;
  /** Limits that the key has, and cannot lose. */
  readonly stored?: Limits;
  readonly labels: Labels;
}

function LimitFields({ limits, stored, labels }: LimitFieldsProps): JSX.Element {
  const { rights } = limits.value;
  const change = (part: Partial<Limits>): void => void (limits.value = { ...limits.peek(), ...part });
  const list = (name: "accounts" | "addresses", label: string): JSX.Element => (
    <TextField
      label={label}
      placeholder={stored?.[name] ? "required" : "all"}
      value={limits.value[name]}
      onInput={(text) => change({ [name]: text })}
    />
  );
  return (
    <>
      {list("accounts", "Accounts")}
      {list("addresses", "Allowed IPs")}
      <div>
        {RIGHTS.map(([right, label]) => (
          <label key={right} class="check">
            <input
              type="checkbox"
              checked={rights.includes(right)}
              onChange={({ currentTarget: { checked } }) =>
                change({ rights: checked ? [...rights, right] : rights.filter((each) => each !== right) })
              }
            />
            {labels[right] ?? label}
          </label>
        ))}
        {rights.length === 0 && <p class="complaint">A key needs at least one right.</p>}
      </div>
    </>
  );
}

function limitsText(
  { rights, accounts: ofAccounts, addresses: from, expiresAtUs }: Key,
  labels: Labels,
): string {
  const names = RIGHTS.flatMap(([right, label]) =>
    rights.includes(right) ? [(labels[right] ?? label).toLowerCase()] : [],
  );
  const parts = [
    names.join(", ") || "all permissions",
    ofAccounts && `accounts ${ofAccounts}`,
    from && `from ${from}`,
    expiresAtUs && `until ${dateText(expiresAtUs)}`,
  ];
  return parts.filter(Boolean).join(" · ");
}
