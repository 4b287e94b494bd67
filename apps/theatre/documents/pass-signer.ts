import { createPrivateKey, X509Certificate } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { folderError, readListed } from "../site/folder-error.ts";

/** Certificate with which a venue signs passes for Apple Wallet, and the picture that each pass needs. */
export interface PassSigner {
  readonly certificates: { readonly signerCert: Buffer; readonly signerKey: Buffer; readonly wwdr: Buffer };
  readonly icon: Buffer;
  /** Names that Apple wrote into the certificate. */
  readonly passTypeIdentifier: string;
  readonly teamIdentifier: string;
}

/**
 * Reads the folder `wallet` of a venue.
 *
 * @throws CodedError SITE_FOLDER with the file that is missing or wrong
 */
export function readPassSigner(folder: string): PassSigner {
  const names = readListed(folder, () => readdirSync(folder));
  const read = (name: string, content: string): Buffer => {
    const path = join(folder, name);
    if (!names.includes(name)) throw folderError(path, `this file is missing: ${content}`);
    return readListed(path, () => readFileSync(path));
  };
  const signerCert = read("certificate.pem", "your Pass Type ID certificate");
  const signerKey = read("key.pem", "the private key of the certificate");
  const wwdr = read("wwdr.pem", "Apple's intermediate certificate, Worldwide Developer Relations G4");
  const icon = read("icon.png", "the icon of your passes in notifications");
  const { UID: passTypeIdentifier, OU: teamIdentifier } = namesIn(
    join(folder, "certificate.pem"),
    signerCert,
  );
  if (passTypeIdentifier === undefined || teamIdentifier === undefined) {
    throw folderError(join(folder, "certificate.pem"), "this is not a Pass Type ID certificate");
  }
  if (!belongsTo(signerCert, signerKey)) {
    throw folderError(
      join(folder, "key.pem"),
      "this is not the private key of certificate.pem, or it has a password",
    );
  }
  const certificates = { signerCert, signerKey, wwdr };
  return { certificates, icon, passTypeIdentifier, teamIdentifier };
}

function namesIn(path: string, certificate: Buffer): Readonly<Record<string, string | undefined>> {
  try {
    const { subject } = new X509Certificate(certificate).toLegacyObject();
    return subject as unknown as Record<string, string | undefined>;
  } catch {
    throw folderError(path, "this is not a PEM certificate");
  }
}

function belongsTo(certificate: Buffer, key: Buffer): boolean {
  try {
    return new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key));
  } catch {
    return false; // The key is malformed or has a password, and the caller names both.
  }
}
