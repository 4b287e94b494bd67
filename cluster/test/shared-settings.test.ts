import { expect, test } from "vitest";
import { SettingsCheck } from "../consistency/shared-settings.ts";
import { decodePeerHello, encodePeerHello } from "../transport/peers/peer-frame.ts";

/**
 * Connects three voters, and compares their secrets.
 *
 * @param values a letter for each node's secret: capital if it was confirmed, "-" if the node is down
 * @returns the nodes that serve, and those whose secret is confirmed afterwards
 */
function meet(values: string): { serving: string; confirmed: string } {
  const nodes = Array.from(values, (value, at) => {
    const fingerprint = value.toLowerCase();
    const stored: Record<string, string> = value === fingerprint ? {} : { secret: fingerprint };
    const confirmed = { stored, save: (name: string, saved: string) => void (stored[name] = saved) };
    const own = [{ name: "secret", fingerprint, isRequired: true }];
    const check = new SettingsCheck({ nodeId: at + 1, own, confirmed, voters: () => [1, 2, 3] });
    return { nodeId: at + 1, check, stored, isUp: value !== "-" };
  }).filter(({ isUp }) => isUp);
  for (const node of nodes) {
    for (const other of nodes) {
      if (other !== node) node.check.onAnnounced(other.nodeId, other.check.announced);
    }
  }
  const names = (some: typeof nodes): string => some.map(({ nodeId }) => nodeId).join("");
  const serving = names(nodes.filter(({ check }) => check.compare() === undefined));
  return { serving, confirmed: names(nodes.filter(({ stored }) => "secret" in stored)) };
}

test.each([
  ["a new cluster with one secret confirms it", "aaa", "123", "123"],
  ["a new cluster with three secrets does not serve", "abc", "", ""],
  ["the odd one of a new cluster does not serve", "aab", "12", "12"],
  ["a replaced disk with its own secret does not serve", "AAb", "12", "12"],
  ["one old disk wins against a new one while the third is down", "A-b", "1", "1"],
  ["one old disk wins against two new ones", "Abb", "1", "1"],
  ["a new secret is confirmed once the last old one has stopped", "bb-", "12", "12"],
  ["a node alone confirms nothing", "a--", "1", ""],
])("%s", (_, values, serving, confirmed) => {
  expect(meet(values)).toEqual({ serving, confirmed });
});

test.each([
  ["is refused", true, "b", { name: "secret", nodeIds: [] }, "a"],
  ["is accepted if it is the log's", true, "a", undefined, "a"],
  ["replaces the old one if it can be rotated", false, "b", undefined, "b"],
])(
  "when the last old disk has gone, the secret of two new ones %s",
  (_, isPermanent, fingerprint, difference, noted) => {
    const stored: Record<string, string> = {};
    const check = new SettingsCheck({
      nodeId: 2,
      own: [{ name: "secret", fingerprint, isRequired: true, isPermanent }],
      confirmed: { stored, save: (name, saved) => void (stored[name] = saved) },
      voters: () => [1, 2, 3],
    });
    check.onAnnounced(1, [{ name: "secret", fingerprint: "a", isConfirmed: true }]);
    check.onAnnounced(3, [{ name: "secret", fingerprint, isConfirmed: false }]);
    check.compare();
    check.forget(1);
    expect([check.compare(), stored["secret"]]).toEqual([difference, noted]);
  },
);

test("the odd one of a new cluster notes the others' permanent secret, although it differs in another one first", () => {
  const stored: Record<string, string> = {};
  const settingsOf = (fingerprint: string) =>
    ["rotated", "permanent"].map((name) => ({
      name,
      fingerprint,
      isRequired: true,
      isPermanent: name === "permanent",
      isConfirmed: false,
    }));
  const confirmed = { stored, save: (name: string, saved: string) => void (stored[name] = saved) };
  const check = new SettingsCheck({ nodeId: 3, own: settingsOf("b"), confirmed, voters: () => [1, 2, 3] });
  for (const nodeId of [1, 2]) check.onAnnounced(nodeId, settingsOf("a"));
  expect([check.compare()?.name, stored]).toEqual(["rotated", { permanent: "a" }]);
});

test("a greeting carries the settings behind everything that earlier builds read", () => {
  const hello = {
    versions: { min: 2, max: 2 },
    clusterId: 1,
    nodeId: 2,
    dialledNodeId: 1,
    versionMax: 4,
    fingerprints: [],
    incarnation: 1,
    diskId: 5,
    bootstrap: 0,
    given: { incarnation: 0, diskId: 0, index: 0 },
    membersIndex: 0,
    members: [{ nodeId: 1, peerAddress: "127.0.0.1:1" }],
  };
  const settings = [{ name: "api-keys.secret", fingerprint: "0123456789abcdef", isConfirmed: true }];
  const [without, bytes] = [encodePeerHello(hello), encodePeerHello({ ...hello, settings })];
  expect(bytes.subarray(16, without.length)).toEqual(without.subarray(16));
  expect(decodePeerHello(new DataView(bytes.buffer), bytes.byteOffset, bytes.length)).toEqual({
    ...hello,
    settings,
  });
});
