import { type Signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { ShowFeed } from "../../box-office/show-feed.ts";
import { typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { TextArea } from "../text-area.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import { act } from "../../tickets/office.ts";

/** Writes an email to all guests of a show, and lists the emails that did not arrive. */
export function Letter({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { showId } = feed.show;
  const [subject, text] = [useSignal(""), useSignal("")];
  const undelivered: Signal<Reply<"ticketing.mails">["undelivered"]> = useSignal([]);
  const load = async (): Promise<void> => {
    undelivered.value = (await client.peek()!.query("ticketing.mails", { showId })).undelivered;
  };
  useEffect(() => void showingFailure("the undelivered emails", load()), [showId]);
  const submit = (): void =>
    void act(async () => {
      const letter = { showId, subject: subject.peek().trim(), text: text.peek().trim() };
      const { guestCount } = await client.peek()!.command("ticketing.write-to-guests", letter);
      subject.value = "";
      text.value = "";
      return guestCount === 1
        ? "Sending the email to 1 guest."
        : `Sending the email to ${guestCount} guests.`;
    });
  const isWritten = subject.value.trim() !== "" && text.value.trim() !== "";
  return (
    <>
      <form class="form-column" aria-label="Email to all guests">
        <TextField label="Subject" {...typedInto(subject)} />
        <TextArea label="Message (an empty line starts a paragraph)" rows={6} {...typedInto(text)} />
        <ConfirmButton
          look={ActionButton}
          type="submit"
          class="quiet"
          disabled={!isWritten || !isOnline.value}
          text="Send to all guests"
          question="Send it now?"
          onConfirm={submit}
        />
      </form>
      {undelivered.value.length > 0 && (
        <ul class="plain-list" aria-label="Undelivered emails">
          {undelivered.value.map(({ mailId, name, mail, reason }) => (
            <li key={mailId}>
              {name}, {mail}: <span class="complaint">{reason}</span>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
