import type { Api, LockstepClient } from "@lockstep/gateway/client";
import { effect, type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { SmallButton } from "../controls/buttons.tsx";
import { TextField } from "../controls/text-field.tsx";
import { clusterNowUs } from "../session/cluster-clock.ts";
import { client } from "../session/session.ts";
import { timeText } from "../units/time.ts";
import { type ContractChannel, contract, wordsOf } from "./contract.ts";
import { type Fields, withReadable } from "./readable.ts";
import { ValueView } from "./value-view.tsx";
import { PanelHead } from "../controls/panel-head.tsx";
import { submitted } from "../controls/bound.ts";

interface SeenEvent {
  readonly id: string;
  readonly name: string;
  readonly channel: string;
  readonly timeUs: number;
  readonly body: Fields;
}

const EVENTS_KEPT = 200;

const events: Signal<readonly SeenEvent[]> = signal([]);
const keys: Signal<Readonly<Record<string, string>>> = signal({});
const listened: Signal<readonly string[]> = signal([]);
let isFollowing = false;

/** From its first call on, subscribes to every channel with a single stream; of the others, to the requested streams. */
export function followEvents(): void {
  if (isFollowing) return;
  isFollowing = true;
  effect(() => {
    const channels = contract.value?.channels ?? [];
    if (client.value === undefined) return undefined;
    const subscriptions = channels
      .filter(({ key }) => key === undefined)
      .map(({ path }) => listen(path, undefined));
    return () => {
      for (const subscription of subscriptions) subscription.close();
    };
  });
}

function listen(channel: string, key: string | undefined): { close(): void } {
  const general = client.peek() as unknown as LockstepClient<Api>;
  return general.subscribe(
    { channel, ...(key === undefined ? {} : { key }) },
    {
      onEvent(event) {
        const {
          event: name,
          body,
          place,
        } = event as unknown as { event: string; body: object; place: string };
        const seen = { id: `${channel} ${place}`, name, channel, timeUs: clusterNowUs(), body };
        events.value = [seen as SeenEvent, ...events.peek()].slice(0, EVENTS_KEPT);
      },
    },
  );
}

export function EventLog(): JSX.Element {
  const keyed = contract.value?.channels.filter(({ key }) => key !== undefined) ?? [];
  return (
    <section class="panel event-log scroll" aria-label="Events">
      <PanelHead title="Events" note="live" />
      {keyed.map((channel) => (
        <KeyedChannel key={channel.path} channel={channel} />
      ))}
      {events.value.length === 0 && (
        <p class="empty">No events yet. They appear here as commands publish them.</p>
      )}
      <ol>
        {events.value.map(({ id, name, timeUs, body }) => (
          <li key={id}>
            <b>{wordsOf(name)}</b>
            <span class="dim">{timeText(timeUs)}</span>
            <ValueView fields={withReadable(body, contract.value?.eventPlaces[name])} />
          </li>
        ))}
      </ol>
    </section>
  );
}

function KeyedChannel({ channel: { path, doc, key } }: { readonly channel: ContractChannel }): JSX.Element {
  const value = keys.value[path] ?? "";
  const isHeard = listened.value.includes(`${path} ${value}`);
  const begin = (): void => {
    if (value === "" || isHeard) return;
    listened.value = [...listened.peek(), `${path} ${value}`];
    listen(path, value);
  };
  return (
    <form class="keyed-channel" onSubmit={submitted(begin)} title={doc}>
      <TextField
        label={`${wordsOf(path.split(".")[1]!)} by ${wordsOf(key!).toLowerCase()}`}
        value={value}
        onInput={(next) => (keys.value = { ...keys.peek(), [path]: next })}
      />
      <SmallButton type="submit" disabled={value === "" || isHeard}>
        {isHeard ? "Subscribed" : "Subscribe"}
      </SmallButton>
    </form>
  );
}
