import { AsyncResource } from "node:async_hooks";

/**
 * Runs a client's function at the end of a turn of the event loop, which has two steps: clients in this process send
 * the commands that they gathered, then nodes poll. So a command is sequenced in the turn in which it was read, even if
 * the node had asked for its poll before. Otherwise it would wait for one more turn, which takes long in a busy
 * gateway, and often for one more commit.
 */
export function afterTurn(clientRun: () => void): void {
  clients.waiting.push(clientRun);
  schedule();
}

/** Runs a node's function at the end of a turn, after all clients. */
export function afterClients(nodeRun: () => void): void {
  nodes.waiting.push(nodeRun);
  schedule();
}

class Step {
  readonly waiting: (() => void)[] = [];
  #isDue = false;

  schedule(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    unowned.runInAsyncScope(this.#plan);
  }

  readonly #plan = (): void => void setImmediate(this.#run);

  readonly #run = (): void => {
    this.#isDue = false;
    for (const run of this.waiting.splice(0)) run();
  };
}

/** A step serves all callers, so it must not inherit the async context of the first: an effect would contain the node's errors. */
const unowned = new AsyncResource("TurnEnd");

const clients = new Step();
const nodes = new Step();

/** Schedules both steps, always in this order: the clients' commands arrive between them. */
function schedule(): void {
  clients.schedule();
  nodes.schedule();
}
