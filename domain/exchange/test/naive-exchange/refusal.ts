/** A rejection with its label and its value. */
export class Refusal extends Error {
  readonly label: string;
  readonly value: number | undefined;
  constructor(label: string, value?: number) {
    super(label);
    this.label = label;
    this.value = value;
  }
}
