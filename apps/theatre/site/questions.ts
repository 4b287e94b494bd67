import type { CustomValues } from "@lockstep/domain/contract/contract";
import { rejectionSentence } from "@lockstep/domain/contract/errors/rejection-sentence";
import { rejectionOf } from "@lockstep/domain/contract/services/extensions/custom-field-rules";
import { failureOf, isFailureCode } from "@lockstep/domain/contract/services/extensions/extension-numbers";
import { upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/gateway-plugin";
import type { ticketing } from "../client/index.ts";
import type { Language } from "./language.ts";
import { officeFor, type Office, unlessInactive } from "./office.ts";

/** Custom field that the checkout asks for. */
export type Question = ticketing.CustomFieldList["fields"][number];

/** Questions and rejections that extensions add to the site. */
export class Questions {
  readonly hasExtensions: boolean;
  readonly #office: Office;
  /** Labels of the fields that the application's extensions declare, by the code that rejects an answer. */
  readonly #labels: ReadonlyMap<string, string>;
  /** Sentences of their rejections, by code. */
  readonly #texts: ReadonlyMap<string, string>;

  constructor(cluster: GatewayCluster) {
    const { catalog } = cluster;
    const field = catalog.request("command", "ticketing.set-custom-fields").fields["customFields"]!;
    const declared = "format" in field ? (field.declared ?? []) : [];
    const added = catalog.rejections("ticketing").filter(({ extension }) => extension !== undefined);
    const isFailure = ({ name, code, extension = "" }: (typeof added)[number]): boolean =>
      name === failureOf({ name: extension }) || (name.endsWith("Failed") && isFailureCode(code)); // A renamed one keeps it.
    this.hasExtensions = added.length > 0;
    this.#office = officeFor(cluster, ANONYMOUS);
    this.#labels = new Map(declared.map((each) => [upperSnake(rejectionOf(each)), each.doc]));
    this.#texts = new Map(added.filter((each) => !isFailure(each)).map(({ label, doc }) => [label, doc]));
  }

  /** Lists the questions of the active extensions. */
  async list(): Promise<readonly Question[]> {
    if (this.#labels.size === 0) return [];
    return (await unlessInactive(this.#office.query("ticketing.custom-fields", {})))?.fields ?? [];
  }

  /** Explains the rejection of an extension; undefined for any other code, and for a failure, which no guest can mend. */
  explain(code: unknown, language: Language, value?: number): string | undefined {
    const question = this.#labels.get(String(code));
    if (question !== undefined) return language.say("badAnswer", { question });
    const text = this.#texts.get(String(code));
    return text && rejectionSentence(text, value);
  }
}

/** Reads the answers of a form that `questionFields` wrote. The office rejects those that do not fit. */
export function answersIn(form: URLSearchParams, questions: readonly Question[]): CustomValues {
  const answers = questions.flatMap(({ name, type }): [string, string | number | boolean][] => {
    const text = (form.get(`answer-${name}`) ?? "").trim();
    if (type === "flag") return [[name, text !== ""]];
    if (text === "") return [];
    return [[name, type === "integer" && /^-?\d+$/.test(text) ? Number(text) : text]];
  });
  return Object.fromEntries(answers);
}
