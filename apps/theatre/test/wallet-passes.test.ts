import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import AdmZip from "adm-zip";
import { expect, test } from "vitest";
import { readVenue } from "../site/venue.ts";
import { walletPasses } from "../documents/wallet-passes.ts";

const folder = makeDirectory();
const wallet = join(folder, "wallet");
mkdirSync(wallet);
const fileOf = (name: string): string => join(wallet, name);

/** Makes a certificate that signs itself, with its key. */
function certify(name: string, key: string, subject: string): void {
  const names = ["-subj", subject, "-keyout", fileOf(key), "-out", fileOf(name)];
  execFileSync("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-nodes", ...names], { stdio: "ignore" });
}

const hasOpenssl = spawnSync("openssl", ["version"]).status === 0;
if (hasOpenssl) {
  certify("wwdr.pem", "wwdr-key.pem", "/CN=Intermediate");
  certify("certificate.pem", "key.pem", "/UID=pass.example.theatre/CN=Pass Type ID/OU=A1B2C3D4E5");
  writeFileSync(fileOf("icon.png"), "picture");
} else {
  console.log("skipped: passes for wallets; there is no openssl command to make certificates with");
}

const ticket = {
  show: "Othello",
  when: "2 June 2027, 19:30",
  startsAt: Date.UTC(2027, 5, 2, 17, 30) * 1_000,
  hall: "Old Town Hall",
  place: "Stalls A 12",
  facts: [["Price", "€45.00"]] as const,
  code: "21.7.0.signature",
  ticketId: "7",
};

test.runIf(hasOpenssl)(
  "a phone gets a signed pass for each ticket, with the code that the door reads",
  () => {
    const { passSigner, name, colour } = readVenue(folder);
    const packed = walletPasses(passSigner!, { name, colour }, [ticket, { ...ticket, ticketId: "8" }]);
    const [pass, ...others] = new AdmZip(packed).getEntries().map((entry) => new AdmZip(entry.getData()));

    expect(others).toHaveLength(1);
    expect(JSON.parse(pass!.readAsText("pass.json"))).toMatchObject({
      passTypeIdentifier: "pass.example.theatre",
      teamIdentifier: "A1B2C3D4E5",
      serialNumber: "7",
      backgroundColor: "rgb(138, 28, 59)",
      barcodes: [{ message: "21.7.0.signature", format: "PKBarcodeFormatQR" }],
      eventTicket: { primaryFields: [{ value: "Othello" }] },
    });
    const paths = ["signature", "manifest.json"].map((name) => {
      writeFileSync(fileOf(name), pass!.readFile(name)!);
      return fileOf(name);
    });
    const check = ["smime", "-verify", "-noverify", "-binary", "-inform", "DER", "-in", paths[0]!];
    const verified = execFileSync("openssl", [...check, "-content", paths[1]!], { stdio: "pipe" });
    expect(verified).toEqual(readFileSync(paths[1]!));
  },
);

test.runIf(hasOpenssl)("a folder without all parts of a certificate is refused with the file", () => {
  writeFileSync(fileOf("key.pem"), readFileSync(fileOf("wwdr-key.pem")));
  expect(() => readVenue(folder)).toThrow("key.pem: this is not the private key of certificate.pem");
  rmSync(fileOf("icon.png"));
  expect(() => readVenue(folder)).toThrow("icon.png: this file is missing");
});
