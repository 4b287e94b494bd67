import { ContractMessages } from "@lockstep/domain/contract/services/binding/contract-messages";
import type { Contract, EnumDefinition } from "@lockstep/domain/contract/contract";
import type { MessagesOf } from "@lockstep/domain/contract/contract-types";
import type { AnyDeclaration } from "@lockstep/domain/contract/services/declaration/any-declaration";
import type {
  Declaration,
  DeclaredContract,
  Messages,
  StateFields,
} from "@lockstep/domain/contract/services/declaration/declaration";
import { declaredService } from "@lockstep/domain/contract/services/declaration/declared-service";
import { withFormerMessages } from "@lockstep/domain/contract/services/declaration/former-messages";
import { withMigrationParts } from "@lockstep/domain/contract/services/declaration/migrations";
import { type Codecs, protocol } from "@lockstep/domain/contract/protocol";
import type { Roles } from "@lockstep/domain/contract/roles";
import type { ApiGroup } from "@lockstep/gateway/documentation/api-groups";
import type { Application, Brand } from "./application.ts";
import { defineEffects, type EffectCall } from "./ports/effect-functions.ts";
import {
  withAccessChecks,
  withAccessRules,
  withCompleteAccess,
} from "@lockstep/domain/contract/services/declaration/access-rules";
import { withSignIn } from "./features/sign-in/with-sign-in.ts";
import { devService } from "./node/versions/dev-service.ts";
import {
  numberedAfter,
  numbersMember,
  numbersPathOf,
  releasedNumbers,
  releasedPathOf,
} from "./node/versions/numbers-file.ts";

export { type EffectCall, EffectFailed, EffectPostponed, EffectUnknown } from "./ports/effect-functions.ts";
export { Role } from "@lockstep/domain/contract/context";
export { defineRoles } from "@lockstep/domain/contract/roles";
export { renamedFrom, table } from "@lockstep/domain/contract/services/declaration/declaration";
export * from "@lockstep/domain/contract/fields";
export { personOf } from "@lockstep/domain/contract/values/personal";

/**
 * Defines a whole service in one value: its state, its messages, and a handler beside each command and query. The result is an
 * application, which `lockstep dev`, `runApplication` and `testKit` take.
 *
 *     export const application = defineService({
 *       name: "counter",
 *       module: import.meta.url,
 *       state: { total: u53("sum of all amounts") },
 *       commands: { Add: { fields: { amount: u53("amount to add") }, handle: … } },
 *       …
 *     });
 *
 * Numbers of messages and fields are in a file beside the module, `counter.numbers.json`.
 */
export function defineService<
  const S extends StateFields,
  CN extends string = never,
  const C extends Messages = {},
  const CR extends Messages = {},
  QN extends string = never,
  const Q extends Messages = {},
  const QR extends Messages = {},
  const E extends Messages = {},
  TN extends string = never,
  const T extends Messages = {},
  const R extends Readonly<Record<string, string>> = {},
  const N extends Readonly<Record<string, EnumDefinition>> = {},
  XN extends string = never,
  const X extends Messages = {},
  const XR extends Messages = {},
  Channels extends string = never,
>(
  declaration: Declaration<S, CN, C, CR, QN, Q, QR, E, TN, T, R, N, XN, X, XR, EffectCall> & {
    /** `import.meta.url` of the module that exports the result as `application`. */
    readonly module: string;
    /** Roles that its requests name, from `defineRoles`. */
    readonly roles?: Roles;
    /** Adds principals, API keys, and sign-in by email, passkey or OpenID Connect. `--production` needs it. */
    readonly signIn?: boolean;
    /** Who may use each command, query and channel. With `signIn`, all that it leaves out is for operators. */
    readonly access?: NoInfer<Readonly<Partial<Record<CN | QN | Channels | "events", "everyone" | number>>>>;
    readonly channels?: Readonly<Record<Channels, unknown>>;
    /** Name, logo and colour that visitors see. */
    readonly brand?: Brand;
    /** Headings and titles of its requests in `/docs`. */
    readonly apiGroups?: readonly ApiGroup[];
  },
): Application<MessagesOf<DeclaredContract<CN, C, CR, QN, Q, QR, E, TN, T, R, N, XN, X, XR>>> {
  const { name, doc, module } = declaration;
  const path = numbersPathOf(module);
  const known = releasedNumbers(releasedPathOf(path, declaration));
  const given = withMigrationParts(declaration as unknown as AnyDeclaration, known);
  // Without sign-in, the only key is the developer's.
  const any = declaration.signIn === true || given.access !== undefined ? withCompleteAccess(given) : given;
  const numbered = numberedAfter(any, known, (next, since) => withAccessRules(any, next, since));
  const { contract, numbers } = numbered;
  const checked = withAccessChecks(any, numbers, () => 0); // It has no accounts, so nobody is an owner.
  const messages = new ContractMessages<Contract>(contract);
  const codecs = messages.codecs() as Codecs<
    MessagesOf<DeclaredContract<CN, C, CR, QN, Q, QR, E, TN, T, R, N, XN, X, XR>>
  >;
  const application: Application<
    MessagesOf<DeclaredContract<CN, C, CR, QN, Q, QR, E, TN, T, R, N, XN, X, XR>>
  > = {
    name,
    description: doc,
    module,
    services: () => [devService(declaredService(checked, numbers, messages), numbers)],
    protocols: [withFormerMessages(protocol(contract, codecs), any, numbers)],
    effects: [async () => defineEffects(contract, any.effects ?? {})],
    ...(declaration.roles !== undefined && { roles: declaration.roles }),
    ...(declaration.brand !== undefined && { brand: declaration.brand }),
    ...(declaration.apiGroups !== undefined && { apiGroups: declaration.apiGroups }),
    numbers: numbersMember(any, numbered, path),
    // The history keeps the rejections, and the events, so that a subscriber can resume after a restart.
    projections: [],
  };
  return declaration.signIn === true ? withSignIn(application) : application;
}
