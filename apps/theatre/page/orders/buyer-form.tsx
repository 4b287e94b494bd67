import type { ticketing } from "../../client/index.ts";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { act, isBusy } from "./open-order.ts";
import { complaintsAbout } from "./buyer.ts";

/** Form that corrects the buyer of an order, and sends the tickets again. Give it a key that changes with the buyer. */
export function BuyerForm({ order }: { readonly order: ticketing.OrderDetails }): JSX.Element {
  const { orderId } = order;
  const [typedName, typedMail, isChecked] = [useSignal(order.name), useSignal(order.mail), useSignal(false)];
  const [name, mail] = [typedName.value.trim(), typedMail.value.trim()];
  const isChanged = name !== order.name || mail !== order.mail;
  const complaints = complaintsAbout({ name, mail });
  const save = (): void => {
    isChecked.value = true;
    if (!isChanged || (complaints.name ?? complaints.mail) !== undefined) return;
    void act(async (from) => {
      await from.command("ticketing.change-order", { orderId, name, mail });
      return mail === order.mail || mail === ""
        ? "Saved."
        : "Saved. Nothing has been sent to the new address yet.";
    });
  };
  const resend = (): void =>
    void act(async (from) => {
      await from.command("ticketing.resend-order", { orderId });
      return `The email is on its way to ${order.mail}.`;
    });
  return (
    <form class="buyer-form" aria-label="Buyer" onSubmit={submitted(save)}>
      <TextField label="Name" complaint={complaints.name} {...typedInto(typedName)} />
      <TextField
        label="Email"
        complaint={isChecked.value ? complaints.mail : undefined}
        {...typedInto(typedMail)}
      />
      <div class="button-row">
        <SmallButton type="submit" disabled={!isChanged || isBusy.value}>
          Save
        </SmallButton>
        <SmallButton disabled={isChanged || order.mail === "" || isBusy.value} onClick={resend}>
          {order.tickets.length === 0 ? "Resend reservation" : "Resend tickets"}
        </SmallButton>
      </div>
    </form>
  );
}
