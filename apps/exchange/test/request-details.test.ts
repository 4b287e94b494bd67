import { contractText } from "@lockstep/cli/commands/services/contract-commands";
import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { kebab, upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import { withDetails } from "@lockstep/gateway/documentation/api-groups";
import { allProtocolsOf } from "@lockstep/host/application";
import { beforeAll, expect, test } from "vitest";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";

const details = application.apiGroups!.flatMap(({ requests }) =>
  Object.entries(requests).flatMap(([path, request]) =>
    typeof request === "string" || request.details === undefined ? [] : [{ path, text: request.details }],
  ),
);
let openApi: { paths: Record<string, Record<string, { description: string }>> };

beforeAll(async () => {
  const node = await startNodeInProcess(application, { demo: false });
  openApi = (await (await fetch(`${node.url}/docs/openapi.json`)).json()) as typeof openApi;
  await node.stop();
});

test("/docs and lockstep contract show a request's details after its doc", () => {
  const { description } = openApi.paths["/v1/exchange/place-bracket"]["post"];
  expect(description).toMatch(/^Places a bracket order[^]*\n\n- Cancelling either leg cancels both/);
  expect(contractText(application, "place-bracket")).toContain("Cancelling either leg cancels both");
  expect(contractText(application, "exchange")).not.toContain("Cancelling either leg cancels both");
});

test("every field, request and rejection that the details name exists", () => {
  const names = allProtocolsOf(application).flatMap(({ contract }) => [
    ...Object.keys({ ...contract.commands, ...contract.queries, ...contract.events }).map(kebab),
    ...Object.keys(contract.rejections).map(upperSnake),
  ]);
  const withoutProse = JSON.stringify(openApi, (key, value: unknown) =>
    key === "description" && typeof value === "string" ? undefined : value,
  );
  const known = new Set([
    ...names,
    ...withoutProse.match(/[\w-]+/g)!,
    ...Object.keys(SystemRejection),
    "move-money",
  ]);
  expect(details.length).toBeGreaterThan(70);
  const unknown = details.flatMap(({ path, text }) =>
    [...text.matchAll(/`([a-z]+(?:[A-Z]\w*|(?:-[a-z]+)+)|[A-Z]+(?:_[A-Z]+)+)[`:]/g)].flatMap(([, name]) =>
      known.has(name) ? [] : `${path}: ${name}`,
    ),
  );
  expect(unknown).toEqual([]);
});

test("details of a request that no group lists are a mistake", () => {
  expect(() => withDetails({ "exchange.gone": ["Text."] }, [])).toThrow("no group lists exchange.gone");
});
