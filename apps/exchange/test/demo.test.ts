import { START_US } from "@lockstep/cluster/test/state-machine-batches";
import { AccessClient } from "@lockstep/domain/access/access-messages";
import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import { accepted } from "@lockstep/host/cluster-channel";
import { afterEach, expect, test, vi } from "vitest";
import { application } from "../application.ts";
import { MachineChannel } from "../../framework/host/test/machine-channel.ts";

afterEach(() => vi.restoreAllMocks());

const person = { roles: 0, subject: "" };

test("a new log is filled, once", async () => {
  const channel = new MachineChannel(application);
  expect(await application.demo!.isThere(channel)).toBe(false);
  await application.demo!.fill(channel, START_US);
  expect(await application.demo!.isThere(channel)).toBe(true);
});

test.each([1, 2, 3, 4, 5])(
  "a follower does not take an unfinished demo for finished when a command comes before its query %i",
  async (queryNumber) => {
    const demo = application.demo!;
    const channel = new MachineChannel(application);
    const looks: [during: boolean, after: boolean][] = [];
    const request: ClientChannel["request"] = async (schemaId, message) => {
      const command = message.slice();
      let reply: Promise<Uint8Array> | undefined;
      const send = (): Promise<Uint8Array> =>
        (reply ??= channel.request(schemaId, command).then((bytes) => bytes.slice()));
      let queries = 0;
      const during = await demo.isThere({
        request(querySchemaId, query) {
          if (++queries === queryNumber) void send();
          return channel.request(querySchemaId, query);
        },
      });
      await send();
      looks.push([during, await demo.isThere(channel)]);
      return send();
    };
    await demo.fill({ request }, START_US);
    expect(looks).not.toContainEqual([true, false]);
    expect([looks[0], looks.at(-1)]).toEqual([
      [false, false],
      [true, true],
    ]);
  },
);

test.each<[string, (channel: MachineChannel) => Promise<{ template: string }>]>([
  ["an asset", (channel) => new AccountsClient(channel).createAsset({ code: "USD", decimals: 2 })],
  ["an operator", (channel) => new AccessClient(channel).createPrincipal({ ...person, principalId: 1, name: "Ann" })], // prettier-ignore
  ["a trader", (channel) => new AccessClient(channel).createPrincipal({ ...person, principalId: 7, name: "Bob" })], // prettier-ignore
])("a log with %s of its own is left alone", async (_what, make) => {
  const channel = new MachineChannel(application);
  accepted(await make(channel));
  expect(await application.demo!.isThere(channel)).toBe(true);
});

test("a demo that was cut off goes on, and says so when it no longer can", async () => {
  const channel = new MachineChannel(application);
  const developer = { ...person, principalId: 1, name: "Developer" };
  accepted(await new AccessClient(channel).createPrincipal(developer));
  expect(await application.demo!.isThere(channel)).toBe(false);

  const warn = vi.spyOn(console, "warn").mockReturnValue();
  await application.demo!.fill(channel, START_US); // The first command comes with another key than before.
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("start with another --data"));
});
