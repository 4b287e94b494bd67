import type { ServedService } from "@lockstep/cluster/state-machine/services/service-table";
import { REMOVED } from "@lockstep/cluster/state-machine/services/service-versions";
import { reasonBytes, Verdict } from "@lockstep/cluster/state-machine/system-messages";
import { Role } from "@lockstep/domain/contract/context";
import type { Contract } from "@lockstep/domain/contract/contract";
import type { MessageTypes } from "@lockstep/domain/contract/protocol";
import { AnyRequest } from "./drawing/any-request.ts";
import { beginMeasuring, COST_MAX } from "./costs/cost-meter.ts";
import { largestRequest } from "./costs/largest-request.ts";
import { costEachTime, isFarAbove } from "./costs/repeated-cost.ts";
import { durationUs } from "./duration.ts";
import { MachineRun } from "./machine/machine-run.ts";
import { inWords } from "./drawing/message-text.ts";
import { type FieldsOf, type NameIn, Outcome, type ReplyOf, type Tagged } from "./outcome.ts";
import { Random } from "./drawing/random.ts";
import { ScenarioError } from "./scenario-error.ts";
import { type Caller, callerName, instantInWords, type Step, stepInWords, type StepOutputs } from "./step.ts";
import { stateOf } from "./machine/services-state.ts";
import type { Tested } from "./machine/tested.ts";
import type { Message, Vocabulary } from "./drawing/vocabulary.ts";
import type { WaitingEffect } from "./waiting-effect.ts";

/** Greatest length of a costly step's description: its values may be the largest ones. */
const WORDS_MAX = 300;

/** A step with its outcome. */
export interface Played {
  readonly step: Step;
  readonly outputs: StepOutputs;
}

type Replied<Types, Part extends "commands" | "queries", Name extends string> = Tagged<
  Types,
  "replies",
  ReplyOf<Types, Part, Name>
>;

/**
 * One scenario: commands, queries and time, one after the other, on a state machine of its own. Its functions can be
 * destructured: `({ given, when, after }) => …`.
 */
export class Scenario<Types extends MessageTypes> {
  /** Steps so far, which the variants repeat. */
  readonly played: Played[] = [];
  private readonly run: MachineRun;
  /** True while a step fails the test if it costs too much. */
  private isMeasured = false;

  constructor(
    private readonly tested: Tested,
    private readonly vocabulary: Vocabulary,
  ) {
    this.run = new MachineRun(tested, vocabulary);
  }

  /** Cluster time, in microseconds since 1970. */
  get now(): number {
    return this.run.nowUs;
  }

  /** State of all services as text. */
  get state(): string {
    return stateOf(this.run.machine);
  }

  /** Sends a command of the initial situation, which must succeed. @returns its reply */
  readonly given = <Name extends NameIn<Types, "commands">>(
    caller: Caller,
    name: Name,
    ...fields: Given<FieldsOf<Types, "commands", Name>>
  ): Replied<Types, "commands", Name> => {
    const { reply } = this.command(caller, name, fields[0] ?? {});
    if (reply?.template === "Rejected") {
      const { words } = this.played.at(-1)!.step as Step & { kind: "command" };
      throw new ScenarioError(
        `${words()} by ${callerName(caller)} is given and must be accepted, but the result was ${inWords(this.vocabulary, reply)}`,
      );
    }
    return reply as unknown as Replied<Types, "commands", Name>;
  };

  /** Sends the command that the scenario tests. */
  readonly when = <Name extends NameIn<Types, "commands">>(
    caller: Caller,
    name: Name,
    ...fields: Given<FieldsOf<Types, "commands", Name>>
  ): Outcome<Types, ReplyOf<Types, "commands", Name>> => this.command(caller, name, fields[0] ?? {});

  /** Sends a query, which changes nothing. */
  readonly ask = <Name extends NameIn<Types, "queries">>(
    caller: Caller,
    name: Name,
    ...fields: Given<FieldsOf<Types, "queries", Name>>
  ): Outcome<Types, ReplyOf<Types, "queries", Name>> => {
    const { message, words } = this.encode(name, fields[0] ?? {});
    return this.outcome({ kind: "query", caller, message, words });
  };

  /** Returns the answer to a query. @throws ScenarioError if it is rejected */
  readonly answer = <Name extends NameIn<Types, "queries">>(
    caller: Caller,
    name: Name,
    ...fields: Given<FieldsOf<Types, "queries", Name>>
  ): Replied<Types, "queries", Name> => {
    const { reply } = this.ask(caller, name, ...fields);
    if (reply!.template === "Rejected") {
      throw new ScenarioError(`${name} by ${callerName(caller)} came to ${inWords(this.vocabulary, reply!)}`);
    }
    return reply as unknown as Replied<Types, "queries", Name>;
  };

  /** Advances the time: `after("2m")`. Timers fire when they are due. */
  readonly after = (time: string): Outcome<Types, never> => this.at(this.now + durationUs(time));

  /** Advances the time to an instant, in microseconds since 1970. */
  readonly at = (us: number): Outcome<Types, never> => {
    if (!Number.isSafeInteger(us) || us < this.now) {
      throw new ScenarioError(`it is ${instantInWords(this.now)}: time cannot go on to ${us} microseconds`);
    }
    return this.outcome({ kind: "time", toUs: us });
  };

  /** Lists the effects of a kind that have not ended, the oldest first. */
  readonly effects = <Name extends NameIn<Types, "effects">>(name: Name): WaitingEffect<Types, Name>[] => {
    const { effects, services } = this.run.machine;
    if (
      !services.all.some(({ service }) =>
        [...(service.effectKinds?.values() ?? [])].some((kind) => kind.declaredName === name),
      )
    ) {
      throw new ScenarioError(`no effect is called ${name}`);
    }
    return [...effects].flatMap(({ id, schemaId, message, isUnknown, name: own }) => {
      const served = services.find(schemaId)!;
      const kind = served.service.effectKinds?.get(own);
      if (kind?.declaredName !== name) return [];
      const end = (verdict: Verdict, data: Uint8Array, how: string): Outcome<Types, never> => {
        const waiting = [...effects];
        const nth = waiting.findIndex((effect) => effect.id === id);
        if (nth < 0) throw new ScenarioError(`this ${name} has ended already`);
        if (verdict !== Verdict.Abandoned && effects.find(kind)!.isBlocked(waiting[nth])) {
          throw new ScenarioError(
            `this ${name} cannot run yet: an earlier one has the same ${kind.definition.orderBy}`,
          );
        }
        return this.outcome({ kind: "effect", nth, verdict, data, words: () => `${name} ${how}` });
      };
      return {
        effectId: id,
        fields: kind.decodeFields(message) as never,
        isUnknown,
        succeed: (result?: unknown) =>
          end(Verdict.Succeeded, kind.encodeResult(result as object, served.version), "succeeds"),
        fail: (reason) => end(Verdict.Failed, reasonBytes(reason), "fails"),
        unknown: (reason = "no answer") =>
          end(Verdict.Unknown, reasonBytes(reason), "has an unknown outcome"),
        abandon: (reason = "abandoned by an operator") =>
          end(Verdict.Abandoned, reasonBytes(reason), "is abandoned"),
      };
    });
  };

  /** Returns the oldest effect of a kind that has not ended. @throws ScenarioError if there is none */
  readonly effect = <Name extends NameIn<Types, "effects">>(name: Name): WaitingEffect<Types, Name> => {
    const [oldest] = this.effects(name);
    if (oldest === undefined) throw new ScenarioError(`no ${name} is waiting`);
    return oldest;
  };

  /** Opens the caller's session; otherwise its first command does so. */
  readonly connect = (caller: Caller): Outcome<Types, never> => {
    if (this.run.hasSession(caller)) throw new ScenarioError(`${callerName(caller)} is connected`);
    return this.outcome({ kind: "connect", caller });
  };

  /** Ends the caller's session. */
  readonly disconnect = (caller: Caller): Outcome<Types, never> =>
    this.outcome({ kind: "disconnect", caller });

  /**
   * Activates a higher version of all services that have it: `testKit(application, { version: 1 })`, then
   * `activate(2)`.
   *
   * @param service name of one service, such as an extension that is to be added
   */
  readonly activate = (version: number, service?: string): Outcome<Types, never> => {
    const { services } = this.run.machine;
    const one = service === undefined ? undefined : this.serviceCalled(service);
    const versionMax = one?.supported.version ?? this.run.machine.versionMax;
    const active = one?.version ?? Math.max(...services.served.map((served) => served.version));
    if (version <= active || version > versionMax) {
      throw new ScenarioError(
        `version ${active} is active, and ${versionMax} the highest: ${version} cannot be activated`,
      );
    }
    return this.outcome({ kind: "activate", version, ...(service !== undefined && { service }) });
  };

  /** Removes an extension. */
  readonly remove = (extension: string): Outcome<Types, never> => {
    const { service, isRunning } = this.serviceCalled(extension);
    if (service.optional === undefined || service.optional.isPermanent === true || !isRunning) {
      throw new ScenarioError(`${extension} is not an active extension`);
    }
    return this.outcome({ kind: "activate", version: REMOVED, service: extension });
  };

  /**
   * Sends random commands and queries that the contracts allow, while time passes, then each of them with the largest
   * values. A handler that throws halts a cluster; here it fails the test, which names the command. So does one that
   * takes too much time or memory. Rejections are valid answers.
   *
   * @param seed of the random values
   */
  readonly sendAnything = (count: number, seed: number = 1): void => {
    const random = new Random(seed);
    const requests = this.vocabulary.protocols.flatMap(({ contract }) => {
      const any = new AnyRequest<undefined>(contract);
      const names = [...Object.keys(contract.commands), ...Object.keys(contract.queries)];
      return names.filter((name) => this.vocabulary.isClear(name)).map((name) => ({ name, any, contract }));
    });
    const send = (caller: Caller, name: string, contract: Contract, fields: object): void => {
      if (name in contract.commands) this.command(caller, name, fields);
      else this.outcome({ kind: "query", caller, ...this.encode(name, fields) });
    };
    this.isMeasured = true;
    for (let sent = 0; sent < count; sent++) {
      if (random.chance(0.1)) this.after(random.pick(["1s", "1m", "1h"]));
      const { name, any, contract } = random.pick(requests);
      const fields = any.of(undefined, name, random);
      send(random.pick(ANYBODY), name, contract, fields);
    }
    for (const { name, contract } of requests) {
      send(ANYBODY[0]!, name, contract, largestRequest(contract, name, random));
    }
    this.isMeasured = false;
  };

  private serviceCalled(name: string): ServedService {
    const served = this.run.machine.services.all.find(({ service }) => service.name === name);
    if (served === undefined) throw new ScenarioError(`no service is called ${name}`);
    return served;
  }

  private command(caller: Caller, name: string, fields: object): Outcome<Types, never> {
    if (!this.run.hasSession(caller)) this.play({ kind: "connect", caller });
    return this.outcome({ kind: "command", caller, ...this.encode(name, fields) });
  }

  private encode(name: string, fields: object): { message: Uint8Array; words: () => string } {
    const { vocabulary } = this;
    const message = vocabulary.encode(vocabulary.term(name), fields);
    return { message, words: () => inWords(vocabulary, { ...fields, template: name }) };
  }

  private outcome(step: Step): Outcome<Types, never> {
    const { reply, events } = this.play(step);
    const decode = (bytes: Uint8Array): Message => this.vocabulary.decode(bytes);
    const number = this.played.length;
    const words = (): string => `step ${number}: ${stepInWords(step)}`;
    return new Outcome(words, reply && decode(reply), events.map(decode), this.vocabulary);
  }

  /** Fails if the last step costs too much in each repetition. */
  private checkCost(): void {
    const steps = this.played.map(({ step }) => step);
    const taken = costEachTime(this.tested, this.vocabulary, steps);
    if (taken === undefined) return;
    const { milliseconds, mebibytes } = taken;
    throw new ScenarioError(
      `step ${steps.length}, ${stepInWords(steps.at(-1)!).slice(0, WORDS_MAX)}, takes ${Math.round(milliseconds)} ms and ${Math.round(mebibytes)} MiB; ` +
        `no step may take more than ${COST_MAX.milliseconds} ms and ${COST_MAX.mebibytes} MiB, since all others wait for it`,
    );
  }

  private play(step: Step): StepOutputs {
    const taken = this.isMeasured ? beginMeasuring() : undefined;
    const outputs = this.run.play(step);
    this.played.push({ step, outputs });
    if (taken !== undefined && step.kind !== "time" && isFarAbove(taken())) this.checkCost();
    if (step.kind === "query") return outputs;
    const violations = this.run.violations();
    if (violations.length > 0) {
      throw new ScenarioError(
        `after step ${this.played.length}, ${stepInWords(step)}, this no longer holds:\n  ${violations.join("\n  ")}`,
      );
    }
    return outputs;
  }
}

/** Optional if the message needs no fields. */
type Given<Fields> = object extends Fields ? [fields?: Fields] : [fields: Fields];

/** Callers with all roles, and with that of ordinary users. */
const ANYBODY: readonly Caller[] = [
  { name: "an operator", principalId: 1, roles: Object.values(Role).reduce((all, role) => all | role, 0) },
  { name: "a user", principalId: 2, roles: Role.Trader },
  { name: "another user", principalId: 3, roles: Role.Trader },
];
