import { printedIban } from "@lockstep/domain/contract/values/iban";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Simulation } from "../../api.ts";
import {
  AmountField,
  codeOf,
  command,
  type Customer,
  Facts,
  Failure,
  Form,
  formatAmount,
  get,
  type Method,
  Panel,
  parseAmount,
  post,
  useQuery,
  useText,
} from "../kit.tsx";

export interface WalletProps {
  readonly customer: Customer;
  readonly method: Method;
}

export function Deposit({
  customer: { accountId, limits },
  method: { assetId, iban },
}: WalletProps): JSX.Element {
  const { data, error } = useQuery("customers.deposit-instructions", { accountId, assetId });
  const limit = limits.find((each) => each.assetId === assetId)?.depositAmount;
  return (
    <Panel title={`Deposit ${codeOf(assetId)}`}>
      <Failure error={error} />
      {data !== undefined && iban !== "" && (
        <>
          <Facts
            values={{ Recipient: data.holder, IBAN: printedIban(data.address), Reference: data.reference }}
          />
          <p class="dim">
            Send a bank transfer with this reference. We credit it when it is on our bank statement.
          </p>
        </>
      )}
      {data?.address === "" && (
        <Form
          actions={{
            "Get an address": () => command("customers.request-deposit-address", { accountId, assetId }),
          }}
        />
      )}
      {data?.problem && <p class="complaint">{data.problem}</p>}
      {data?.address && iban === "" && (
        <Facts values={{ [`Send only ${codeOf(assetId)} to`]: data.address }} />
      )}
      {data !== undefined && limit !== undefined && (
        <p class="dim">Deposits over {formatAmount(limit, assetId)} a day are put on hold.</p>
      )}
    </Panel>
  );
}

export function SimulatedProvider({
  customer: { accountId },
  method: { assetId, iban },
}: WalletProps): JSX.Element | null {
  const [isSimulated, setSimulated] = useState(false);
  const amount = useText(iban === "" ? "1" : "1000");
  useEffect(
    () =>
      void get("customers.provider", {}).then((provider) => setSimulated(provider.isSimulated), reportError),
    [],
  );
  if (!isSimulated) return null;
  const simulate = (action: Simulation["action"]) => async () =>
    post("customers.simulate", { action, accountId, assetId, amount: parseAmount(amount.value, assetId) });
  const actions = {
    "Pay in": simulate("deposit"),
    "Reverse last deposit": simulate("reverse"),
    ...(iban !== "" && { "Pay last withdrawal": simulate("pay") }),
    "Bounce last withdrawal": simulate("bounce"),
  };
  return (
    <Panel title={iban === "" ? "Demo: simulated provider" : "Demo: simulated bank"}>
      <Form actions={actions}>
        <AmountField label="Deposit" assetId={assetId} {...amount} />
      </Form>
    </Panel>
  );
}
