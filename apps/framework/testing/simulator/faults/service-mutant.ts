import type { Context, Service } from "@lockstep/domain/contract/context";

/**
 * A deliberate bug in a service, on all replicas alike: they agree, byte for byte, so only a model without
 * common code finds that their answers are wrong.
 */
export interface ServiceMutant {
  readonly name: string;
  /** Seed to try first. If a change makes it miss the bug, the search only takes longer. */
  readonly foundBy?: number;
  readonly service: string;
  /** Puts the bug into each service of a machine. */
  readonly breakOne: (service: Service, build: number) => void;
}

/** Lets a service read an altered message. @param change returns a function that restores it */
export function alter(
  service: Service,
  handler: "onCommand" | "onQuery",
  name: string,
  templateId: number,
  change: (view: DataView, offset: number) => () => void,
): void {
  if (service.name !== name) return;
  const handle = service[handler].bind(service);
  service[handler] = (view: DataView, offset: number, length: number, context: Context): void => {
    if (view.getUint16(offset + 2, true) !== templateId) return handle(view, offset, length, context);
    const putRight = change(view, offset);
    handle(view, offset, length, context);
    putRight();
  };
}
