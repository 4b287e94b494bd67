import type { JSX } from "preact";
import { PanelHead } from "../controls/panel-head.tsx";
import { assets } from "../session/reference-data.ts";
import { shortAmountText } from "../units/decimal.ts";
import { momentText } from "../units/time.ts";
import type { Change, FieldChange, Fields, Moment } from "./moment.ts";
import { pastViews } from "./past-view.ts";

/** Greatest number of listed changes; the others are counted. */
const CHANGES_MAX = 20;

/** Panel for the command at a position: its sender, its answer and its changes. */
export function MomentPanel({ moment }: { readonly moment: Moment }): JSX.Element {
  const { command, principalId, reply, events } = moment;
  const changes = moment.changes?.map(withoutKey).filter(isTold);
  return (
    <>
      <section aria-label="Log entry">
        <PanelHead title="Log entry" />
        <FactList
          first={[
            ["Command", nameText(command.name)],
            ["Sent by", principalId === 0 ? "the cluster" : `principal ${principalId}`],
          ]}
          fields={command.fields}
        />
      </section>
      {reply !== undefined && (
        <section aria-label="Result">
          <PanelHead
            title="Result"
            note={
              events.length === 0 ? "no events" : events.length === 1 ? "1 event" : `${events.length} events`
            }
          />
          <FactList
            first={[["Reply", nameText(reply.name)]]}
            fields={{ ...subjectFields(command.fields), ...reply.fields }}
          />
        </section>
      )}
      <section aria-label="State changes">
        <PanelHead title="State changes" />
        {changes === undefined && <p class="empty">The state is too large to compare.</p>}
        {changes?.length === 0 && <p class="empty">No changes.</p>}
        <ul class="changes-list">
          {changes?.slice(0, CHANGES_MAX).map((change) => (
            <ChangeItem key={`${change.service} ${change.kind} ${change.id}`} change={change} />
          ))}
          {changes !== undefined && changes.length > CHANGES_MAX && (
            <li class="dim">and {(changes.length - CHANGES_MAX).toLocaleString("en")} more</li>
          )}
        </ul>
      </section>
    </>
  );
}

/** Removes the entity's place among its kind, which changes when others move. */
const withoutKey = (change: Change): Change => ({
  ...change,
  fields: change.fields.filter(({ name }) => name !== "key"),
});

const isTold = ({ change, fields }: Change): boolean => change !== "changed" || fields.length > 0;

/** Returns the fields that name a subject, which determines the units of other numbers. */
function subjectFields(fields: Fields): Fields {
  const isId = (name: string): boolean => pastViews.value.some(({ idField }) => idField === name);
  return Object.fromEntries(Object.entries(fields).filter(([name]) => isId(name)));
}

interface FactListProps {
  readonly first: readonly (readonly [string, string])[];
  readonly fields: Fields;
}

function FactList({ first, fields }: FactListProps): JSX.Element {
  const rest = Object.entries(fields).map(
    ([name, value]) => [nameText(name.replace(/Id$/, "")), valueText(name, value, fields)] as const,
  );
  return (
    <dl class="facts moment-facts">
      {[...first, ...rest].map(([name, value]) => (
        <>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </>
      ))}
    </dl>
  );
}

function ChangeItem({ change }: { readonly change: Change }): JSX.Element {
  const { kind, id, label, fields } = change;
  const idField = pastViews.value.find((view) => view.kind === kind)?.idField;
  const known: Fields = idField === undefined ? balanceFields(label) : { [idField]: id };
  const name = idField !== undefined ? valueText(idField, id, known) : id === 0 ? "" : id;
  const title =
    label === undefined ? `${nameText(kind)} ${name}` : `${nameText(kind)}, ${withAssetCode(label)}`;
  return (
    <li>
      <b>{title}</b>
      {change.change !== "changed" && (
        <span class={change.change === "added" ? "buy" : "sell"}>{change.change}</span>
      )}
      {fields.map((field) => (
        <span key={field.name} class="field-change">
          <span class="dim">{nameText(field.name)}</span>
          <span class={toneOf(field)}>{fieldText(field, known)}</span>
        </span>
      ))}
    </li>
  );
}

/** Writes "account 2, asset 1" as "account 2, USD". */
const withAssetCode = (label: string): string =>
  label.replace(/asset (\d+)/, (text, assetId: string) => assets.value.get(Number(assetId))?.code ?? text);

/** Returns the asset of a balance with the label "account 2, asset 1": its amounts are in the asset's minor units. */
function balanceFields(label: string | undefined): Fields {
  const assetId = Number(/asset (\d+)/.exec(label ?? "")?.[1]);
  return assets.value.has(assetId) ? { assetId } : {};
}

function fieldText({ name, before, after }: FieldChange, known: Fields): string {
  const text = (value: number | string | undefined): string =>
    value === undefined ? "nothing" : valueText(name, value, known);
  const [from, to] = [text(before), text(after)];
  const unit = / [A-Z]+$/.exec(to)?.[0] ?? "";
  return `${from.endsWith(unit) ? from.slice(0, from.length - unit.length) : from} → ${to}`;
}

/** Returns a colour for changes of free money; other numbers are neither good nor bad. */
function toneOf({ name, before, after }: FieldChange): string {
  if (name !== "free" || typeof before !== "number" || typeof after !== "number") return "";
  return after > before ? "buy" : "sell";
}

/** Formats a field's name, such as `selfTradePrevention`, as words. */
function nameText(name: string): string {
  const words = wordsOf(name.replace(/(Ticks|Lots|Us)$/, ""));
  return words.charAt(0).toUpperCase() + words.slice(1);
}

const wordsOf = (name: string): string =>
  name
    .replaceAll(/([A-Z])/g, " $1")
    .toLowerCase()
    .trim();

/** Formats a field's value with its unit, as far as its name and the other fields tell the unit. */
function valueText(name: string, value: unknown, fields: Fields): string {
  if (typeof value === "number") {
    const [ofFeature] = pastViews.value.flatMap((view) => view.valueText?.(name, value, fields) ?? []);
    if (ofFeature !== undefined) return ofFeature;
    if (/(At|Us|Until|deadline)$/.test(name) && value > 1e15) return momentText(value);
    if (/[rR]ejection$/.test(name) && value === 0) return "none";
    const asset = assets.value.get(Number(fields["assetId"]));
    if (name === "assetId" && asset !== undefined) return asset.code;
    if (/^(amount|free|held)$/.test(name) && asset !== undefined) {
      return `${shortAmountText(value, asset)} ${asset.code}`;
    }
    return value.toLocaleString("en");
  }
  if (Array.isArray(value)) {
    if (value.length === 0) return "none";
    return value.length > 8
      ? `${value.length} entries`
      : value.map((entry) => entryText(entry, fields)).join("; ");
  }
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value !== "string") return JSON.stringify(value);
  // A name of the contract, such as goodTillCancelled.
  return /^[a-z]+([A-Z][a-z]+)+$/.test(value) ? wordsOf(value) : value;
}

/** Formats an entry with fields as `account 2, amount 179.63 USD`, in the units of its message. */
function entryText(entry: unknown, fields: Fields): string {
  if (typeof entry !== "object" || entry === null) return String(entry);
  const known = { ...subjectFields(fields), assetId: fields["assetId"], ...entry };
  return Object.entries(entry)
    .map(
      ([name, value]) =>
        `${wordsOf(name.replace(/(Id|Ticks|Lots|Us)$/, ""))} ${valueText(name, value, known)}`,
    )
    .join(", ");
}
