import { useEffect, useMemo } from "preact/hooks";
import type { JSX } from "preact";
import { useSignal } from "@preact/signals";
import { submitted } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { CustomFieldInputs, CustomFieldsDraft } from "@lockstep/web/page/controls/custom-fields.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import { LockstepError } from "../../../client/index.ts";

/** Questions of extensions for one hold. Answers may change its price, so they are stored before the payment. */
export interface HoldQuestions {
  readonly draft: CustomFieldsDraft;
  /** True if the typed answers differ from those of the hold. */
  readonly isChanged: boolean;
  /** @throws LockstepError */
  readonly store: () => Promise<void>;
}

export function useHoldQuestions(holdId: string): HoldQuestions {
  const draft = useMemo(() => new CustomFieldsDraft(), [holdId]);
  const stored = useSignal<Readonly<Record<string, string>>>({});
  const load = async (): Promise<void> => {
    const from = client.peek()!;
    const { fields } = await from.query("ticketing.custom-fields", {});
    if (fields.length === 0) return;
    const { customFields = {} } = await from.query("ticketing.hold-fields", { holdId });
    stored.value = Object.fromEntries(
      Object.entries(customFields).map(([name, value]) => [name, String(value)]),
    );
    draft.texts.value = stored.peek();
    draft.fields.value = fields;
  };
  useEffect(() => {
    load().catch((error: unknown) => {
      // The active version has no custom fields, or the connection is gone. A purchase names a missing answer.
      if (!(error instanceof LockstepError)) throw error;
    });
  }, [holdId]);
  const isChanged = draft.fields.value.some(
    ({ name }) => (draft.texts.value[name] ?? "") !== (stored.value[name] ?? ""),
  );
  const store = async (): Promise<void> => {
    await client.peek()!.command("ticketing.set-custom-fields", { holdId, ...draft.request });
    await load();
  };
  return { draft, isChanged, store };
}

interface QuestionInputsProps {
  readonly questions: HoldQuestions;
  readonly onStore: () => void;
}

/** A form of its own, so that the Enter of a hand scanner saves a code and never sells. */
export function QuestionInputs({
  questions: { draft, isChanged },
  onStore,
}: QuestionInputsProps): JSX.Element | null {
  if (draft.fields.value.length === 0) return null;
  return (
    <form class="form-column" onSubmit={submitted(onStore)}>
      <CustomFieldInputs draft={draft} />
      {isChanged && <ActionButton type="submit">Save and update the price</ActionButton>}
    </form>
  );
}
