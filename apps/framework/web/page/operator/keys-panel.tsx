import type { access } from "@lockstep/gateway/client";
import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { submitted, typedInto } from "../controls/bound.ts";
import { SmallButton } from "../controls/buttons.tsx";
import { Choice } from "../controls/choice.tsx";
import { ConfirmButton } from "../controls/confirm-button.tsx";
import { PanelHead } from "../controls/panel-head.tsx";
import { TextField } from "../controls/text-field.tsx";
import { Tick } from "../controls/tick.tsx";
import type { Reply } from "../session/reply.ts";
import { http } from "../session/http.ts";
import { client, isOnline } from "../session/session.ts";
import type { Labels } from "../shell/features.ts";
import { dateText } from "../units/time.ts";
import { operate } from "./operate.ts";
import { showingFailure } from "../session/failed-loads.ts";

type Key = Reply<"access.api-keys">["keys"][number];

const RIGHTS: readonly (readonly [access.KeyRights, string, Signal<boolean>])[] = [
  ["read", "Read", signal(true)],
  ["trade", "Trade", signal(true)],
  ["moveMoney", "Move money", signal(false)],
  ["operate", "Operate", signal(false)],
];

const people: Signal<Reply<"access.principals">["principals"]> = signal([]);
const owner = signal(0);
const keys: Signal<readonly Key[]> = signal([]);
const accounts = signal("");
const addresses = signal("");
/** Secret of the new key, which the cluster shows once. */
const made: Signal<{ readonly keyId: string; readonly secret: string } | undefined> = signal();

async function load(principalId: number): Promise<void> {
  const from = client.peek();
  if (from === undefined || !isOnline.peek()) return;
  const { principals } = await from.query("access.principals", {});
  people.value = principals;
  owner.value = principalId || principals[0]?.principalId || 0;
  if (owner.peek() === 0) return;
  keys.value = (await from.query("access.api-keys", { principalId: owner.peek() })).keys;
}

interface KeysPanelProps {
  /** The application's own names of rights. */
  readonly labels?: Labels;
}

/** API keys of a person or program: lists, makes, limits and revokes them. */
export function KeysPanel({ labels = {} }: KeysPanelProps): JSX.Element {
  const principalId = owner.value;
  useEffect(() => void showingFailure("the API keys", load(principalId)), [principalId, isOnline.value]);
  const rights = RIGHTS.flatMap(([right, , isGiven]) => (isGiven.value ? [right] : []));
  const limits = { rights, accounts: accounts.value, addresses: addresses.value };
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
          onChange={(id) => (owner.value = id)}
        />
        <TextField label="Accounts" placeholder="all" {...typedInto(accounts)} />
        <TextField label="Allowed IPs" placeholder="all" {...typedInto(addresses)} />
        <div>
          {RIGHTS.map(([right, label, isGiven]) => (
            <Tick key={right} label={labels[right] ?? label} value={isGiven} />
          ))}
        </div>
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
            <KeyRow key={key.keyId} of={key} limits={limits} labels={labels} />
          ))}
      </ul>
    </section>
  );
}

interface KeyRowProps {
  readonly of: Key;
  /** Limits in the form, which the key can get. */
  readonly limits: Omit<access.LimitApiKey, "keyId">;
  readonly labels: Labels;
}

function KeyRow({ of: key, limits, labels }: KeyRowProps): JSX.Element {
  const { keyId } = key;
  const change = (done: string, command: "access.limit-api-key" | "access.revoke-api-key"): void =>
    void operate(done, async (from) => {
      if (command === "access.limit-api-key") await from.command(command, { keyId, ...limits });
      else await from.command(command, { keyId });
      await load(owner.peek());
    });
  return (
    <li>
      <span>
        {keyId} <span class="dim">{limitsText(key, labels)}</span>
      </span>
      <ConfirmButton
        text="Restrict"
        question="Apply the restrictions above?"
        onConfirm={() => change(`${keyId} was restricted.`, "access.limit-api-key")}
      />
      <ConfirmButton
        text="Revoke"
        question="Revoke permanently?"
        onConfirm={() => change(`${keyId} was revoked.`, "access.revoke-api-key")}
      />
    </li>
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
