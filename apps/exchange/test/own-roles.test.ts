import { defineRoles } from "@lockstep/domain/contract/roles";
import { roleParser, rolesText } from "@lockstep/cli/connection/role-names";
import { contractText } from "@lockstep/cli/commands/services/contract-commands";
import { accessContract } from "@lockstep/domain/access/access-contract";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { contractShape } from "@lockstep/domain/contract/wire/schema/contract-shape";
import type { Application } from "@lockstep/host/application";
import { access, accounts, defineApplication, email, type Feature } from "@lockstep/host/features";
import { roleNamingOf, developerOf } from "@lockstep/host/node/application-roles";
import { theatre } from "@lockstep/theatre/feature";
import { trading } from "@lockstep/trading/feature";
import { expect, test } from "vitest";

const applicationOf = (...features: Feature[]): Application =>
  defineApplication({
    name: "own",
    description: "",
    module: import.meta.url,
    features: [accounts, email, ...features, access],
  });
const accessOf = ({ protocols }: Application) =>
  protocols.find(({ contract }) => contract.name === "access")!;

/** Sends roles through the bytes of a command, and returns them as JSON shows them. */
function shown(application: Application, roles: readonly string[]): unknown {
  const message = accessOf(application).named("CreatePrincipal")!;
  const buffer = new MessageBuffer();
  message.fromJson({ principalId: 7, name: "Ann", subject: "", roles }, buffer);
  return message.toJsonCompiled(buffer.view, 0)["roles"];
}

const auction = { name: "auction", roles: defineRoles(["Bidder", "Seller", "Appraiser"]) };
const risk = { name: "risk", roles: defineRoles(["RiskOfficer"], trading) };

test.each<[string, Feature[], string]>([
  ["neither business", [], "user program operator viewer"],
  ["roles of its own", [auction], "bidder seller operator viewer appraiser"],
  ["the exchange", [trading], "trader marketMaker operator viewer"],
  ["the exchange and a role", [trading, risk], "trader marketMaker operator viewer riskOfficer"],
  ["the theatre", [theatre], "customer program operator viewer clerk usher organiser"],
  ["both", [theatre, trading], "trader marketMaker operator viewer clerk usher organiser"],
])("an application with %s shows only its roles, and accepts the released names", (_, features, list) => {
  const application = applicationOf(...features);
  const names = list.split(" ");
  const naming = roleNamingOf(application);
  const { jsonSchema } = accessOf(application).named("CreatePrincipal")!;
  expect(jsonSchema).toMatchObject({ properties: { roles: { items: { enum: names } } } });
  expect(shown(application, names)).toEqual(names);
  expect(shown(application, ["trader", "marketMaker"])).toEqual(names.slice(0, 2));
  expect(() => shown(application, ["pilot"])).toThrow(
    new RegExp(`distinct values from ${names.join(", ")}$`),
  );
  expect(rolesText(roleParser(naming)(names.join(",")), naming)).toBe(names.join(",").toLowerCase());
  expect(roleParser(naming)("trader,clerk")).toBe(33);
  for (const foreign of ["trader", "marketMaker", "clerk", "usher"].filter((name) => !names.includes(name))) {
    expect(contractText(application, "access")).not.toContain(`"${foreign}"`);
    expect(contractText(application)).not.toMatch(new RegExp(`For: [a-zA-Z, ]{0,99}${foreign}`));
  }
  expect(contractShape(accessOf(application).contract)).toBe(contractShape(accessContract));
});

test("a principal never loses a bit that the application has not named", () => {
  expect(shown(applicationOf(trading), ["clerk"])).toEqual(["role6"]);
  const renamed = applicationOf({ name: "own", roles: defineRoles(["Program"]) });
  expect(shown(renamed, ["program", "marketMaker"])).toEqual(["program", "role2"]);
});

test("the development key has the application's own roles, and none of the theatre's staff", () => {
  expect(developerOf(applicationOf(trading, risk)).roles).toBe(15 | risk.roles.RiskOfficer);
  expect(developerOf(applicationOf(theatre)).roles).toBe(15);
});

test("a role without a free bit, or with a name that is taken, is refused by name", () => {
  expect(defineRoles(["Sponsor"], theatre).Sponsor).toBe(2);
  expect(() => defineRoles(["Sponsor", "Critic"], theatre)).toThrow("no bit is left for the role Critic");
  expect(() => defineRoles(["Auditor"], trading, theatre)).toThrow("no bit is left for the role Auditor");
  expect(() => defineRoles(["Operator"])).toThrow("the role Operator already exists");
  expect(() => defineRoles(["box office"])).toThrow("needs a name such as BoxOffice");
  expect(() => applicationOf(trading, auction)).toThrow('defineRoles(["Bidder"], trading)');
});
