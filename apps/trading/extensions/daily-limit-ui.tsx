import { addPanel, Form, parseAmount, TextField, typedClient, useState } from "lockstep/ui";
import type { dailyLimit } from "./daily-limit.ts";

const USD = 1;
const { command } = typedClient<[typeof dailyLimit]>();

function DailyLimit() {
  const [limit, setLimit] = useState("");
  const save = () => command("daily-limit.set-daily-limit", { limit: parseAmount(limit, USD) });
  return (
    <Form actions={{ Save: save }}>
      <TextField label="Limit per account" unit="USD" value={limit} onInput={setLimit} />
    </Form>
  );
}

addPanel({ screen: "markets", title: "Daily limit", roles: ["operator"], component: DailyLimit });
