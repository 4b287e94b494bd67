import { utf8Length } from "@lockstep/domain/contract/values/text";

/** The buyer of an order as a clerk has typed it. Both texts may be empty. */
export interface Buyer {
  readonly name: string;
  readonly mail: string;
}

const NAME_BYTES_MAX = 100;
const ADDRESS = /^[^\s@,;<>]+@(?:[^\s@,;<>.]+\.)+[^\s@,;<>.]{2,}$/;

export function complaintsAbout({ name, mail }: Buyer): Record<keyof Buyer, string | undefined> {
  return {
    name: utf8Length(name) > NAME_BYTES_MAX ? "This name is too long." : undefined,
    mail: mail === "" || ADDRESS.test(mail) ? undefined : "Enter an address such as ann@example.org.",
  };
}
