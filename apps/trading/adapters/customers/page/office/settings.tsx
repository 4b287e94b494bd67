import { allRows } from "@lockstep/gateway/client/units/all-rows";
import { AccountChoice } from "@lockstep/web/page/operator/account-choice.tsx";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Replied } from "../../api.ts";
import {
  AmountField,
  Choice,
  codeOf,
  command,
  Form,
  type Method,
  optionalAmount,
  Panel,
  post,
  query,
  TextField,
  typedAmount,
  useAnswer,
  useAssetChoice,
  useQuery,
  useSession,
  useText,
} from "../kit.tsx";

const HOUR_S = 3_600;

type Level = Replied<"customers.verification-levels">["levels"][number];

const RIGHTS = {
  mayDeposit: "Deposit",
  mayTrade: "Trade",
  mayWithdraw: "Withdraw",
  isTrusted: "Transfer, and use unsaved destinations",
};
const NEW_LEVEL = {
  name: "",
  mayDeposit: true,
  mayTrade: true,
  mayWithdraw: true,
  isTrusted: false,
  limits: [],
  instructions: "",
};
const LEVELS = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];

export function Settings(): JSX.Element {
  const methods = useQuery("customers.funding-methods", {}).data?.methods;
  const approvals = useAnswer("", () =>
    allRows(
      async (page) => (await query("accounts.withdrawal-limits", page)).limits,
      ({ assetId }) => assetId,
    ),
  ).data;
  const levels = useQuery("customers.verification-levels", {}).data?.levels;
  const [asset, choice] = useAssetChoice([...useSession().assets.values()]);
  const [level, setLevel] = useState(1);
  if (methods === undefined || approvals === undefined || levels === undefined) return <p class="dim">…</p>;
  const isOfAsset = (row: { readonly assetId: number }): boolean => row.assetId === asset?.assetId;
  const levelAt = (number: number): Level =>
    levels.find((each) => each.level === number) ?? { ...NEW_LEVEL, level: number };
  return (
    <>
      <Panel title="Funding method">
        {choice ?? (
          <p class="dim">
            Create an asset, and an account for its fees, under <a href="#markets">Markets</a> first.
          </p>
        )}
        {asset && (
          <MethodForm
            key={asset.assetId}
            assetId={asset.assetId}
            method={methods.find(isOfAsset)}
            approvalAmount={approvals.find(isOfAsset)?.amount}
          />
        )}
      </Panel>
      {methods
        .filter((method) => isOfAsset(method) && method.iban !== "")
        .map((method) => (
          <PostalAddress key={method.assetId} {...method} />
        ))}
      <Panel title="Verification levels">
        <Choice
          label="Level"
          options={LEVELS.map(
            (number) => [number, `${number} ${levelAt(number).name || "(not defined)"}`] as const,
          )}
          value={level}
          onChange={setLevel}
        />
        <LevelForm key={level} saved={levelAt(level)} methods={methods} />
      </Panel>
    </>
  );
}

function MethodForm({
  assetId,
  method,
  approvalAmount,
}: {
  readonly assetId: number;
  readonly method: Method | undefined;
  readonly approvalAmount: number | undefined;
}): JSX.Element {
  const [iban, holder] = [useText(method?.iban), useText(method?.holder)];
  const [fee, minimum] = [
    useText(typedAmount(method?.feeAmount, assetId)),
    useText(typedAmount(method?.minimumAmount, assetId)),
  ];
  const [feeAccountId, setFeeAccountId] = useState(method?.feeAccountId ?? 0);
  const delay = useText(String((method?.delayS ?? 86_400) / HOUR_S));
  const approval = useText(typedAmount(approvalAmount ?? (method === undefined ? 0 : undefined), assetId));
  const isProvider = iban.value.trim() === "";
  const isMoved = method !== undefined && iban.value.replaceAll(" ", "").toUpperCase() !== method.iban;
  const moveText = isProvider ? "Remove the bank account" : "Use this bank account";
  const saveText =
    method === undefined ? "Open deposits and withdrawals" : isMoved ? moveText : "Save method";
  const save = async (): Promise<void> => {
    if (!/^\d+(\.\d+)?$/.test(delay.value.trim())) {
      throw new Error("Enter the wait in hours, such as 24 or 0.5.");
    }
    const amount = optionalAmount(approval.value, assetId);
    const amounts = {
      feeAmount: optionalAmount(fee.value, assetId) ?? 0,
      minimumAmount: optionalAmount(minimum.value, assetId) ?? 0,
    };
    await command("customers.set-funding-method", {
      assetId,
      iban: iban.value.trim(),
      isProvider,
      holder: holder.value,
      ...amounts,
      feeAccountId,
      delayS: Math.round(Number(delay.value) * HOUR_S),
    });
    await command("accounts.set-withdrawal-limit", { assetId, amount });
  };
  return (
    <Form isIrreversible={isMoved} actions={{ [saveText]: save }}>
      <TextField label="IBAN" placeholder="empty: a provider holds it" {...iban} />
      <TextField label="Account holder" {...holder} />
      <AmountField label="Withdrawal fee" assetId={assetId} placeholder="none" {...fee} />
      <AccountChoice label="Fee account" value={feeAccountId} onChange={setFeeAccountId} />
      <AmountField label="Minimum withdrawal" assetId={assetId} placeholder="none" {...minimum} />
      <AmountField label="Approval above, per day" assetId={assetId} placeholder="never" {...approval} />
      <TextField label="New destinations wait" unit="hours" {...delay} />
      {isMoved && (
        <p class="warning">
          Deposits and withdrawals of {codeOf(assetId)} will go through{" "}
          {isProvider ? "a provider" : "this account"} instead of {method.iban || "the provider"}. Finish the
          open withdrawals first.
        </p>
      )}
    </Form>
  );
}

function PostalAddress({ assetId, ...saved }: Method): JSX.Element {
  const [street, postcode] = [useText(saved.street), useText(saved.postcode)];
  const [town, country] = [useText(saved.town), useText(saved.country)];
  const address = {
    street: street.value,
    postcode: postcode.value,
    town: town.value,
    country: country.value,
  };
  return (
    <Panel title="Your postal address">
      <p class="dim">
        SEPA transfers to or from a bank outside the EEA, such as in Switzerland or the UK, must name it.
      </p>
      <Form actions={{ "Save address": () => post("customers.set-postal-address", { assetId, ...address }) }}>
        <TextField label="Street and number" {...street} />
        <TextField label="Postcode" {...postcode} />
        <TextField label="Town" {...town} />
        <TextField label="Country" placeholder="such as DE" {...country} />
      </Form>
    </Panel>
  );
}

function LevelForm({
  saved,
  methods,
}: {
  readonly saved: Level;
  readonly methods: readonly Method[];
}): JSX.Element {
  const [level, setLevel] = useState(saved);
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({});
  const limit = (assetId: number, kind: "depositAmount" | "withdrawalAmount") => ({
    assetId,
    placeholder: "no limit",
    value:
      typed[kind + assetId] ??
      typedAmount(saved.limits.find((each) => each.assetId === assetId)?.[kind], assetId),
    onInput: (text: string) => setTyped({ ...typed, [kind + assetId]: text }),
  });
  const save = async (): Promise<void> => {
    const limits = methods.map(({ assetId }) => {
      const [depositAmount, withdrawalAmount] = [
        limit(assetId, "depositAmount"),
        limit(assetId, "withdrawalAmount"),
      ].map(({ value }) => optionalAmount(value, assetId));
      return {
        assetId,
        ...(depositAmount !== undefined && { depositAmount }),
        ...(withdrawalAmount !== undefined && { withdrawalAmount }),
      };
    });
    const others = saved.limits.filter((each) => !methods.some(({ assetId }) => assetId === each.assetId));
    await command("customers.define-level", { ...level, limits: [...limits, ...others] });
  };
  return (
    <Form actions={{ "Save level": save }}>
      <TextField label="Name" value={level.name} onInput={(name) => setLevel({ ...level, name })} />
      <TextField
        label="How to get verified"
        placeholder="text or link for customers"
        value={level.instructions}
        onInput={(instructions) => setLevel({ ...level, instructions })}
      />
      {methods.flatMap(({ assetId }) => [
        <AmountField
          key={assetId}
          label={`Daily ${codeOf(assetId)} deposits`}
          {...limit(assetId, "depositAmount")}
        />,
        <AmountField
          key={-assetId}
          label={`Daily ${codeOf(assetId)} withdrawals`}
          {...limit(assetId, "withdrawalAmount")}
        />,
      ])}
      {(Object.keys(RIGHTS) as (keyof typeof RIGHTS)[]).map((right) => (
        <label key={right} class="check">
          <input
            type="checkbox"
            checked={level[right]}
            onChange={({ currentTarget }) => setLevel({ ...level, [right]: currentTarget.checked })}
          />
          {RIGHTS[right]}
        </label>
      ))}
    </Form>
  );
}
