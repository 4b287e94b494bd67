const GIVEN_NAMES =
  "Amara Ben Chloe Diego Elif Farid Greta Hana Ivan Jonas Keiko Liam Maya Noor Oscar Priya".split(" ");
const FAMILY_NAMES =
  "Adler Brooks Costa Dubois Eriksen Fischer Garcia Haddad Ito Jensen Kowalski Lindqvist Mensah Novak Okafor Patel Rossi".split(
    " ",
  );

/** Invents the guest with this number. The domain `example.com` is reserved, so the address belongs to nobody. */
export function demoGuest(number: number): { readonly name: string; readonly mail: string } {
  // The lengths have no common factor, so consecutive numbers run through all pairs.
  const name = `${GIVEN_NAMES[number % GIVEN_NAMES.length]!} ${FAMILY_NAMES[number % FAMILY_NAMES.length]!}`;
  return { name, mail: `${name.toLowerCase().replace(" ", ".")}@example.com` };
}
