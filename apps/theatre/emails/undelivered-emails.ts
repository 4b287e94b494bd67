import type { GatewayCluster } from "@lockstep/gateway/gateway-plugin";
import { type EmailSection, timeText } from "@lockstep/host/features/email/outbox-routes";
import { html } from "@lockstep/host/features/pages/html";
import type { ticketing } from "../client/index.ts";

/** Lists the emails to guests that wait, or that could not be delivered. */
export function undeliveredEmails(cluster: GatewayCluster): EmailSection {
  return async (principal) => {
    const { body } = await cluster.query(principal, "ticketing.mails", {});
    const { waitingCount, undelivered } = body as unknown as ticketing.MailList;
    return html`<h2>Not delivered</h2>
      <p>${waitingCount === 1 ? "1 email is" : `${waitingCount} emails are`} waiting to be sent.</p>
      <ul>
        ${undelivered.map(
          ({ name, mail, kind, showId, reason, failedAt }) =>
            html`<li>
              ${name} &lt;${mail}&gt;, ${kind}, show ${showId}, ${timeText(failedAt / 1_000)}: ${reason}
            </li>`,
        )}
      </ul>`;
  };
}
