import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { submitted, typedInto } from "../controls/bound.ts";
import { LinkButton, SmallButton } from "../controls/buttons.tsx";
import { ColumnHeads } from "../controls/column-heads.tsx";
import { TextField } from "../controls/text-field.tsx";
import type { Reply } from "../session/reply.ts";
import { client, isOnline } from "../session/session.ts";
import { hasScreen } from "../shell/shell.tsx";
import { dateText, momentText } from "../units/time.ts";
import "./rejections.css";

type Page = Reply<"history.rejections">;
export type Rejection = Page["rejections"][number];

interface Filter {
  readonly clientId?: string;
  readonly accountId?: number;
  readonly principalId?: number;
}

interface RejectionListProps {
  /** Account of all rows. Without one, the form asks for it, and rows name their account and caller. */
  readonly accountId?: number;
  /** Writes what a command asked for, from the fields that the history has kept. */
  readonly describe: (fields: Readonly<Record<string, unknown>>) => string;
}

/** Search for rejected commands, and its results. */
export function RejectionList({ accountId, describe }: RejectionListProps): JSX.Element {
  const [clientId, account, user] = [useSignal(""), useSignal(""), useSignal("")];
  const found = useSignal<Page & { readonly filter: Filter }>();
  const complaint = useSignal<string>();
  /** Number of the last load: the answer to an earlier one may come later. */
  const loads = useRef(0);
  const isOfAll = accountId === undefined;

  async function load(filter: Filter, before?: Page): Promise<void> {
    const nth = ++loads.current;
    complaint.value = undefined;
    if (before === undefined) found.value = undefined;
    try {
      const page = await client.peek()!.query("history.rejections", { ...filter, cursor: before?.cursor });
      const rejections = [...(before?.rejections ?? []), ...page.rejections];
      if (nth === loads.current) found.value = { ...page, rejections, filter };
    } catch (error) {
      if (nth === loads.current) complaint.value = (error as Error).message;
    }
  }

  async function search(): Promise<void> {
    const [accountText, userText] = [account.peek().trim(), user.peek().trim()];
    if (!/^\d*$/.test(accountText + userText)) {
      found.value = undefined;
      complaint.value = "Give the account and the user as numbers.";
      return;
    }
    await load({
      clientId: clientId.peek().trim(),
      ...(accountText !== "" && { accountId: Number(accountText) }),
      ...(userText !== "" && { principalId: Number(userText) }),
      ...(!isOfAll && { accountId }),
    });
  }

  useEffect(() => void (isOnline.value && search()), [accountId, isOnline.value]);
  const page = found.value;
  return (
    <div class="rejections">
      <form role="search" aria-label="Rejections" onSubmit={submitted(search)}>
        <TextField label="Client id" {...typedInto(clientId)} />
        {isOfAll && <TextField label="Account" inputMode="decimal" {...typedInto(account)} />}
        {isOfAll && <TextField label="User" inputMode="decimal" {...typedInto(user)} />}
        <SmallButton type="submit" disabled={!isOnline.value}>
          Search
        </SmallButton>
      </form>
      {complaint.value !== undefined && (
        <p role="alert" class="empty complaint">
          {complaint.value}
        </p>
      )}
      {page?.rejections.length === 0 && page.cursor === undefined && (
        <p class="empty">
          No rejections. A request that was refused before it reached the log, such as a malformed one, is not
          listed.
        </p>
      )}
      {page !== undefined && page.rejections.length > 0 && (
        <table>
          <ColumnHeads
            names={["Time", ...(isOfAll ? ["User", "Account"] : []), "Client id", "Request", "Reason"]}
          />
          <tbody>
            {page.rejections.map((row, at) => (
              <RejectionRow key={at} row={row} hasCaller={isOfAll} describe={describe} />
            ))}
          </tbody>
        </table>
      )}
      {page?.cursor !== undefined && (
        <LinkButton onClick={() => void load(page.filter, page)}>Search older ones</LinkButton>
      )}
      {page?.completeSinceUs !== undefined && (
        <p class="empty warning">This node may lack rejections before {dateText(page.completeSinceUs)}.</p>
      )}
    </div>
  );
}

function RejectionRow({
  row,
  hasCaller,
  describe,
}: Pick<RejectionListProps, "describe"> & {
  readonly row: Rejection;
  readonly hasCaller: boolean;
}): JSX.Element {
  const { timeUs, position, command, part = "" } = row;
  const partText = part.replace(/problem$/i, "").replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return (
    <tr>
      <td class="dim">
        {hasScreen("time-machine") ? (
          <a href={`#time-machine/${position}`} title={`Open position ${position} in the time machine`}>
            {momentText(timeUs)}
          </a>
        ) : (
          <span title={`Position ${position}`}>{momentText(timeUs)}</span>
        )}
      </td>
      {hasCaller && <td>{row.principalId}</td>}
      {hasCaller && <td>{row.accountId}</td>}
      <td>{row.clientId}</td>
      <td>
        {command.slice(command.indexOf(".") + 1).replaceAll("-", " ")}
        {partText !== "" && ` (${partText})`}
        <div class="dim">{describe(JSON.parse(row.request) as Record<string, unknown>)}</div>
      </td>
      <td>
        {row.detail}
        <div class="dim">{row.code}</div>
      </td>
    </tr>
  );
}
