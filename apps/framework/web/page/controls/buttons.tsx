import type { ComponentProps, FunctionComponent } from "preact";

interface ButtonProps extends Omit<ComponentProps<"button">, "class"> {
  /** Added to the look: `quiet`. */
  readonly class?: string;
}

const button =
  (look: string): FunctionComponent<ButtonProps> =>
  ({ class: more = "", ...others }) => <button type="button" {...others} class={`${look} ${more}`.trim()} />;

/** Button for the main action of a form or panel. */
export const ActionButton: FunctionComponent<ButtonProps> = button("action");
export const SmallButton: FunctionComponent<ButtonProps> = button("small-button");
/** Button that looks like a link. */
export const LinkButton: FunctionComponent<ButtonProps> = button("link-button");
/** Button that looks like the text around it. */
export const TextButton: FunctionComponent<ButtonProps> = button("text-button");
