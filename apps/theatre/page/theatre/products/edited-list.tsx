import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { submitted } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton, SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { isOnline } from "@lockstep/web/page/session/session.ts";
import { refusalText } from "../../refusal-text.ts";
import { act } from "../../tickets/office.ts";

interface EditedListProps {
  readonly noun: "quota" | "product";
  readonly entries: readonly { readonly number: number; readonly name: string; readonly terms: string }[];
  /** @param number undefined for a new entry */
  readonly formOf: (number: number | undefined, onClose: () => void) => JSX.Element;
}

interface EntryFormProps {
  readonly noun: EditedListProps["noun"];
  /** Reads and stores the entry. @returns a sentence about the result */
  readonly save: () => Promise<string>;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

const NEW = 0;

/** List of which one entry at a time opens as a form. */
export function EditedList({ noun, entries, formOf }: EditedListProps): JSX.Element {
  const opened = useSignal<number | undefined>(undefined);
  const close = (): void => void (opened.value = undefined);
  return (
    <>
      <ul class="edited-list">
        {entries.map(({ number, name, terms }) => (
          <li key={number}>
            {opened.value === number ? (
              formOf(number, close)
            ) : (
              <>
                <span>
                  <b>{name}</b> <span class="dim">{terms}</span>
                </span>
                <SmallButton aria-label={`Edit the ${noun} ${name}`} onClick={() => (opened.value = number)}>
                  Edit
                </SmallButton>
              </>
            )}
          </li>
        ))}
      </ul>
      {opened.value === NEW ? (
        formOf(undefined, close)
      ) : (
        <p>
          <SmallButton onClick={() => (opened.value = NEW)}>Add a {noun}</SmallButton>
        </p>
      )}
    </>
  );
}

/** Form of one entry. A mistake appears beside its button, because the form may be longer than the screen. */
export function EntryForm({ noun, save, onClose, children }: EntryFormProps): JSX.Element {
  const complaint = useSignal("");
  const submit = (): Promise<void> =>
    act(async () => {
      try {
        const result = await save();
        onClose();
        return result;
      } catch (error) {
        complaint.value = refusalText(error);
        return "";
      }
    });
  return (
    <form class="form-column entry-form" aria-label={`Terms of the ${noun}`} onSubmit={submitted(submit)}>
      {children}
      {complaint.value !== "" && (
        <p role="alert" class="complaint">
          {complaint.value}
        </p>
      )}
      <ActionButton type="submit" disabled={!isOnline.value}>
        Save the {noun}
      </ActionButton>
      <ActionButton class="quiet" onClick={onClose}>
        Cancel
      </ActionButton>
    </form>
  );
}
