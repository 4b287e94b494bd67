import type { OptionalService, Service } from "../../context.ts";
import type { Lifecycle } from "../../service.ts";
import { upperSnake } from "../../wire/schema/names.ts";
import { serviceMaker } from "../binding/contract-service.ts";
import { Refusal } from "../declaration/declaration.ts";
import type { ActiveField } from "../extensions/custom-fields.ts";
import type { Extensions } from "../extensions/extensions.ts";
import type { HookOwner } from "../extensions/hook.ts";
import type { AnyFork } from "./fork.ts";

/**
 * A fork in one state machine: a service that the log adds, as it adds an extension. It has no hooks, because its rules stand
 * in the product's code.
 */
export class RunningFork implements OptionalService, HookOwner {
  readonly name: string;
  readonly service: Service;
  /** The product's state has what its rules have left there, such as an order with its field. */
  readonly isPermanent: boolean = true;
  readonly failure: Refusal = new Refusal("Skipped", undefined);
  readonly pendingCount: number = 0;
  private version = 0;

  /**
   * @param product name of the product's feature, which has put the fork's handlers into `extensions`
   * @param needs versions of the product that have custom fields
   */
  constructor(
    private readonly fork: AnyFork,
    readonly product: string,
    readonly needs: OptionalService["needs"],
    private readonly extensions: Extensions,
  ) {
    const { name, rejections } = fork.contract;
    this.name = name;
    const service = serviceMaker<Lifecycle>(fork.messages)(extensions.forkHandlers.get(product)!);
    this.service = Object.assign(service, { optional: this });
    extensions.add(this);
    for (const own of Object.keys(fork.declared.rejections)) {
      extensions.labels.set(rejections[own]!.code, upperSnake(own));
    }
  }

  get isActive(): boolean {
    return this.version > 0;
  }

  get customFields(): readonly ActiveField[] {
    return this.fork.customFields.filter(({ since }) => since <= this.version);
  }

  switchTo(version: number): void {
    this.version = version;
    this.extensions.connect();
  }

  codeOf({ name }: Refusal): number {
    return this.fork.contract.rejections[name]!.code;
  }

  handlerOf(): undefined {}

  keep(): void {}

  drop(): void {}
}
