import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import {
  Button,
  Choice,
  type Customer,
  Facts,
  Form,
  Panel,
  post,
  Table,
  TextField,
  useQuery,
  useText,
} from "../kit.tsx";
import { confirmed } from "./fresh-sign-in.tsx";

const RIGHTS = ["read", "trade", "moveMoney"] as const;
const LABELS = { read: "read", trade: "trade", moveMoney: "withdraw", operate: "operate" };
const CHOICES = [
  [1, "Read"],
  [2, "Read and trade"],
  [3, "Read, trade and withdraw"],
] as const;

/** It must outlast the fresh sign-in. */
const created = signal<{ readonly principalId: number; readonly keyId: string; readonly secret?: string }>();

export function ApiKeys({ accountId, principalId }: Customer): JSX.Element {
  const [rightCount, setRightCount] = useState<number>(2);
  const addresses = useText();
  const create = async (): Promise<void> => {
    const key = await post("customers.create-key", {
      accountId,
      rights: RIGHTS.slice(0, rightCount),
      addresses: addresses.value,
    });
    created.value = { ...key, principalId };
  };
  return (
    <Panel title="API keys">
      <Table
        rows={useQuery("access.api-keys", { principalId }).data?.keys.filter((key) => !key.isRevoked)}
        keyOf={(key) => key.keyId}
        empty="No keys. A bot needs one."
        columns={{
          Key: (key) => <span class="long">{key.keyId}</span>,
          Rights: (key) => (
            <>
              {key.rights?.map((right) => LABELS[right]).join(", ") || "all"}
              <div class="dim">{key.addresses}</div>
            </>
          ),
          Action: ({ keyId }) => (
            <Form isIrreversible actions={{ Revoke: () => post("customers.revoke-key", { keyId }) }} />
          ),
        }}
      />
      {created.value?.principalId === principalId && (
        <>
          <Facts values={{ Key: created.value.keyId, Secret: created.value.secret }} />
          <p class="warning">
            Copy the secret now. It cannot be shown again.{" "}
            <Button onClick={() => (created.value = undefined)}>Hide</Button>
          </p>
        </>
      )}
      <Form actions={{ "Create key": () => confirmed(create) }}>
        <Choice label="Rights" options={CHOICES} value={rightCount} onChange={setRightCount} />
        <TextField label="IP addresses" placeholder="any" {...addresses} />
      </Form>
    </Panel>
  );
}
