import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { Choice as ShellChoice } from "@lockstep/web/page/controls/choice.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { TextField as ShellTextField } from "@lockstep/web/page/controls/text-field.tsx";
import { isOnline } from "@lockstep/web/page/session/session.ts";
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";

/** Fields with buttons. It runs one action at a time, and shows its outcome or the message of its error. */
export function Form(props: {
  /** Actions by the labels of their buttons. Enter runs the action if there is only one. */
  readonly actions: Readonly<Record<string, () => Promise<unknown>>>;
  /** Asks for confirmation first. */
  readonly isIrreversible?: boolean;
  readonly children?: ComponentChildren;
}): JSX.Element {
  const [outcome, setOutcome] = useState<JSX.Element>();
  const [isBusy, setBusy] = useState(false);
  const run = async (label: string): Promise<void> => {
    setBusy(true);
    setOutcome(undefined);
    try {
      await props.actions[label]();
      setOutcome(<span class="dim">{label}: done.</span>);
    } catch (error) {
      setOutcome(<span class="complaint">{(error as Error).message}</span>);
    } finally {
      setBusy(false);
    }
  };
  const labels = Object.keys(props.actions);
  const shared = {
    type: labels.length === 1 ? "submit" : "button",
    disabled: isBusy || !isOnline.value,
  } as const;
  return (
    <form class="ui-form" onSubmit={(event) => event.preventDefault()}>
      {props.children}
      {labels.map((label) =>
        props.isIrreversible === true ? (
          <ConfirmButton
            key={label}
            {...shared}
            text={label}
            question={`${label}?`}
            onConfirm={() => void run(label)}
          />
        ) : (
          <SmallButton key={label} {...shared} onClick={() => void run(label)}>
            {label}
          </SmallButton>
        ),
      )}
      <p role="status">{outcome}</p>
    </form>
  );
}

export const TextField: (props: {
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
  /** Text after the input, such as a currency. */
  readonly unit?: string;
  readonly placeholder?: string;
  readonly type?: "text" | "password" | "datetime-local";
  readonly inputMode?: "decimal" | "text";
}) => JSX.Element = ShellTextField;

/** A drop-down list. */
export const Choice: <Value extends string | number>(props: {
  readonly label: string;
  readonly options: readonly (readonly [value: Value, text: string])[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}) => JSX.Element = ShellChoice;

/** A button for what stays in the page. A `Form` sends commands. */
export const Button: (props: {
  readonly onClick: () => void;
  readonly disabled?: boolean;
  readonly children: ComponentChildren;
}) => ComponentChildren = SmallButton;
