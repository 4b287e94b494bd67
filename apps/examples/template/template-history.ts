import {
  type Context,
  type History,
  on,
  type Projection,
  ProjectionHandlers,
  protocol,
  readRows,
  type Table,
  tellGap,
} from "lockstep/contract";
import { templateContract } from "./template-contract.ts";
import { templateHistoryContract } from "./template-history-contract.ts";
import {
  type Decoder,
  encoders,
  templateHistoryCodecs,
  type TemplateHistoryHandlers,
  templateHistoryService,
} from "./template-history-messages.ts";
import { decoders as templateDecoders } from "./template-messages.ts";

/** Turns events into rows, which every node keeps on its disk: the service itself keeps no past. */
export const templateHistory: Projection = {
  name: "template-history",
  version: 1,
  protocol: protocol(templateHistoryContract, templateHistoryCodecs),
  open(history) {
    const additions = history.table<Addition>("additions");
    return {
      service: templateHistoryService(new TemplateHistory(history, additions)),
      handlers: [
        on(templateContract, templateDecoders.TotalChanged, ({ amount, total }, { position, timeUs }) =>
          additions.set([position], { amount, total, timeUs }),
        ),
      ],
    };
  },
};

interface Addition {
  readonly timeUs: number;
  readonly amount: number;
  readonly total: number;
}

class TemplateHistory extends ProjectionHandlers implements TemplateHistoryHandlers {
  private readonly history: History;
  private readonly additions: Table<Addition>;

  constructor(history: History, additions: Table<Addition>) {
    super();
    this.history = history;
    this.additions = additions;
  }

  onAdditions(query: Decoder<"Additions">, context: Context): void {
    const page = readRows(this.additions, [], query, context, () => true, true);
    if (page === undefined) return;
    const reply = new encoders.AdditionList().reply(context);
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    for (const row of page.rows) Object.assign(reply.additions.add(), row);
  }
}
