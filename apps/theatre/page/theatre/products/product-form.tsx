import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { assets } from "@lockstep/web/page/session/reference-data.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import {
  isAddOn,
  nameOf,
  ownProducts,
  type Product,
  namedRefusal,
} from "../../box-office/products/catalogue.ts";
import { reloadCatalogue } from "../../box-office/products/fresh-catalogue.ts";
import { NORMAL_PRICE } from "../../box-office/purchase/price-types.ts";
import { type ShowFeed, zoneOf } from "../../box-office/show-feed.ts";
import { TextArea } from "../text-area.tsx";
import { Check } from "./check.tsx";
import { EntryForm } from "./edited-list.tsx";
import {
  type DraftFlag,
  type DraftText,
  type ProductDraft,
  productDraftOf,
  readProduct,
} from "./product-draft.ts";
import { QuestionFields } from "./question-fields.tsx";

interface ProductFormProps {
  readonly feed: ShowFeed;
  /** Undefined for a new one. */
  readonly product: Product | undefined;
  readonly onClose: () => void;
}

/** Form with all terms of a product. A price type takes its name, prices and places from the hall. */
export function ProductForm({ feed, product, onClose }: ProductFormProps): JSX.Element {
  const { showId, assetId, taxPpm = 0 } = feed.show;
  const [asset, timeZone, catalogue] = [assets.value.get(assetId)!, zoneOf(feed), feed.catalogue.value];
  const draft = useSignal(productDraftOf(product, asset, timeZone));
  const change = (changed: Partial<ProductDraft>): void =>
    void (draft.value = { ...draft.peek(), ...changed });
  const text = (key: DraftText): { value: string; onInput: (value: string) => void } => ({
    value: draft.value[key],
    onInput: (value) => change({ [key]: value }),
  });
  const flag = (key: DraftFlag): { value: boolean; onChange: (value: boolean) => void } => ({
    value: draft.value[key],
    onChange: (value) => change({ [key]: value }),
  });
  const save = async (): Promise<string> => {
    const terms = readProduct(draft.peek(), asset, timeZone);
    const named = { showId, ...(product && { productNumber: product.productNumber }) };
    await client
      .peek()!
      .command("ticketing.set-product", { ...named, ...terms })
      .catch((error: unknown) => {
        throw namedRefusal(error, catalogue);
      });
    await reloadCatalogue(feed);
    return `The product ${terms.name || nameOf(product!)} is saved.`;
  };
  const { isPriceType, quotas, options, needs, afterProductNumber, questions } = draft.value;
  const quotaNames = catalogue.quotas.map(({ sectionNumber, name }) => [sectionNumber, name] as const);
  const others = ownProducts(catalogue).filter((each) => each.productNumber !== product?.productNumber);
  const parents = others.filter((each) => !isAddOn(each));
  const namesOf = (list: readonly Product[]): (readonly [number, string])[] =>
    list.map(({ productNumber, name }) => [productNumber, name]);
  const per = needs.length > 0 ? "ticket" : "order";
  return (
    <EntryForm noun="product" save={save} onClose={onClose}>
      {isPriceType ? <b>{nameOf(product!)}</b> : <TextField label="Name" {...text("name")} />}
      <TextArea label="Description" rows={2} {...text("description")} />
      {!isPriceType && <TextField label="Price" unit={asset.code} inputMode="decimal" {...text("price")} />}
      <TextField
        label="Own tax rate (included)"
        unit="%"
        inputMode="decimal"
        placeholder={`the usual ${taxPpm / 10_000} %`}
        {...text("tax")}
      />
      {!isPriceType && quotaNames.length === 0 && <p class="warning">First add a quota under “Quotas”.</p>}
      {!isPriceType && (
        <>
          <Several
            legend="Takes a place from each of"
            choices={quotaNames}
            chosen={quotas}
            onChange={(chosen) => change({ quotas: chosen })}
          />
          <Several
            legend="The buyer chooses one of"
            choices={quotaNames}
            chosen={options}
            onChange={(chosen) => change({ options: chosen })}
          />
          <Several
            legend="Is an add-on to"
            choices={namesOf(parents)}
            chosen={needs}
            onChange={(chosen) => change({ needs: chosen })}
          />
          {needs.length > 0 && (
            <Check label="Required: comes with each of these tickets" {...flag("isRequired")} />
          )}
          {others.length > 0 && (
            <Choice
              label="Goes on sale"
              options={[
                [0, "without waiting"],
                ...namesOf(others).map(([number, name]) => [number, `after ${name} is gone`] as const),
              ]}
              value={afterProductNumber}
              onChange={(chosen) => change({ afterProductNumber: chosen })}
            />
          )}
        </>
      )}
      {/* Guests get the full price without choosing it, so it is always on sale. */}
      {product?.productNumber !== NORMAL_PRICE && (
        <>
          <TextField label="On sale from" type="datetime-local" {...text("onSale")} />
          <TextField label="Sale ends" type="datetime-local" {...text("saleEnds")} />
          <TextField
            label={`Minimum per ${per}`}
            inputMode="decimal"
            placeholder="none"
            {...text("countMin")}
          />
          <TextField
            label={`Maximum per ${per}`}
            inputMode="decimal"
            placeholder="none"
            {...text("countMax")}
          />
          <TextField
            label="Needs a code of allocation"
            inputMode="decimal"
            placeholder="no code"
            {...text("allocation")}
          />
          {draft.value.allocation.trim() !== "" && (
            <p class="dim">Under “Codes”, create a code that unlocks the allocation with this number.</p>
          )}
          {!isPriceType && <Check label="Only the box office sells it" {...flag("isStaffOnly")} />}
          <Check label="Withdrawn: nobody sells it, and its tickets stay valid" {...flag("isWithdrawn")} />
        </>
      )}
      <QuestionFields questions={questions} onChange={(changed) => change({ questions: changed })} />
    </EntryForm>
  );
}

interface SeveralProps {
  readonly legend: string;
  readonly choices: readonly (readonly [number: number, name: string])[];
  readonly chosen: readonly number[];
  readonly onChange: (chosen: readonly number[]) => void;
}

/** More choices than this, such as a day's time slots, can be selected at once. */
const ONE_BY_ONE_MAX = 10;

function Several({ legend, choices, chosen, onChange }: SeveralProps): JSX.Element | null {
  if (choices.length === 0) return null;
  const all = choices.map(([number]) => number);
  const isAll = chosen.length === all.length;
  const set = (number: number, isChosen: boolean): void =>
    onChange(all.filter((each) => (each === number ? isChosen : chosen.includes(each))));
  return (
    <fieldset class="several">
      <legend>{legend}</legend>
      {choices.map(([number, name]) => (
        <Check key={number} label={name} value={chosen.includes(number)} onChange={(to) => set(number, to)} />
      ))}
      {all.length > ONE_BY_ONE_MAX && (
        <SmallButton onClick={() => onChange(isAll ? [] : all)}>Select {isAll ? "none" : "all"}</SmallButton>
      )}
    </fieldset>
  );
}
