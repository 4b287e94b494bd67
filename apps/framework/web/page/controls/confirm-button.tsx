import { type Signal, useSignal } from "@preact/signals";
import type { ComponentProps, JSX, TargetedMouseEvent } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { SmallButton } from "./buttons.tsx";
import { QUESTION_MS } from "./repeated-presses.ts";

interface ConfirmButtonProps extends Pick<ComponentProps<"button">, "disabled" | "aria-label"> {
  readonly text: string;
  /** Text of the button after the first press; a later press confirms it. */
  readonly question: string;
  readonly onConfirm: () => void;
  /** `submit` if Enter in a field of its form should raise the question, too. */
  readonly type?: "button" | "submit";
  /** Kind of button; a small one by default. */
  readonly look?: typeof SmallButton;
  readonly class?: string;
}

/** Button for actions that cannot be undone. It takes the answer only after a pause without any press. */
export function ConfirmButton(props: ConfirmButtonProps): JSX.Element {
  const { text, question, onConfirm, look: Button = SmallButton, type = "button", disabled = false } = props;
  const state: Signal<"idle" | "asking" | "ready"> = useSignal("idle");
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const reset = (): void => {
    clearTimeout(timer.current);
    state.value = "idle";
  };
  useEffect(() => reset, [text, question, disabled]); // An answer belongs to the question that was read.
  const onClick = (event: TargetedMouseEvent<HTMLButtonElement>): void => {
    event.preventDefault();
    const isAnswer = state.peek() === "ready";
    reset();
    if (isAnswer) return onConfirm();
    state.value = "asking";
    timer.current = setTimeout(() => (state.value = "ready"), QUESTION_MS);
    event.currentTarget.focus(); // Going back to a field then withdraws the question.
  };
  const isIdle = state.value === "idle";
  return (
    <Button
      type={type}
      class={`${props.class ?? ""} ${isIdle ? "" : "complaint"}`}
      disabled={disabled}
      aria-label={isIdle ? props["aria-label"] : undefined}
      aria-disabled={state.value === "asking"}
      onClick={onClick}
      onBlur={reset}
    >
      {isIdle ? text : question}
    </Button>
  );
}
