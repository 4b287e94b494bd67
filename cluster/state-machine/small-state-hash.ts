import { copiedBytes } from "./state-copy.ts";
import { stateHashOf } from "./state-machine-snapshot.ts";
import type { StateMachine } from "./state-machine.ts";
import { StateHasher } from "./tables/digest.ts";

/**
 * Hashes the state unless it is large, because commands wait meanwhile. Arrays are measured first, since a service may
 * sort them before it writes anything. The size of objects shows only while they are hashed.
 *
 * @returns `undefined` for a state of more than about `bytesMax`
 */
export function hashOfSmallState(machine: StateMachine, bytesMax: number): string | undefined {
  const { atOnce, inSteps } = copiedBytes(machine);
  if (atOnce + inSteps > bytesMax) return undefined;
  try {
    return stateHashOf(machine, new BoundedHasher(bytesMax));
  } catch (error) {
    if (error instanceof StateTooLargeError) return undefined;
    throw error;
  }
}

class StateTooLargeError extends Error {}

class BoundedHasher extends StateHasher {
  constructor(private readonly bytesMax: number) {
    super();
  }

  override entity(kind: string, key: number): void {
    if (this.hashedBytes > this.bytesMax) throw new StateTooLargeError();
    super.entity(kind, key);
  }
}
