import type { FastifyInstance, FastifyRequest } from "fastify";
import { refuseOtherSites } from "@lockstep/gateway/access/session-cookie";
import { signatureKey } from "@lockstep/gateway/access/signed-write";
import { Problem } from "@lockstep/gateway/problem";

const FORM_TYPES = ["application/x-www-form-urlencoded", "multipart/form-data"];
const FIELDS_MAX = 5_000;
/** Escapes are decoded one by one, at about 10 MB a second. */
const URL_ENCODED_BYTES_MAX = 524_288;

/** Options of a route whose body is `FormData`. Its plugin calls `acceptForms`. */
export const FORM_ROUTE: object = { onRequest: refuseOtherSites, preHandler: readForm };

/** Keeps the bytes of forms, which a signature covers. They are parsed when the caller is known. */
export function acceptForms(app: FastifyInstance): void {
  app.addContentTypeParser(FORM_TYPES, { parseAs: "buffer" }, (request, body, done) => {
    request.rawBody = body as Buffer;
    done(null);
  });
}

/** @throws Problem */
async function readForm(request: FastifyRequest): Promise<void> {
  const headers = { "content-type": request.headers["content-type"] ?? "" };
  if (!isMultipart(headers["content-type"]) && (request.rawBody?.length ?? 0) > URL_ENCODED_BYTES_MAX) {
    throw new Problem(
      "BODY_TOO_LARGE",
      `Send a form of more than ${URL_ENCODED_BYTES_MAX} bytes as multipart/form-data.`,
    );
  }
  if (hasTooManyFields(request.rawBody as Buffer | undefined, headers["content-type"])) {
    throw new Problem("BODY_TOO_LARGE", `A form has at most ${FIELDS_MAX} fields.`);
  }
  try {
    request.body = await new Response(request.rawBody as Uint8Array<ArrayBuffer>, { headers }).formData();
  } catch {
    throw new Problem("UNSUPPORTED_MEDIA_TYPE", `Send a whole form, as ${FORM_TYPES.join(" or ")}.`);
  }
}

const isMultipart = (type: string): boolean => /^\s*multipart/i.test(type);

/** Counts the separators, because a parsed field takes a hundred times the memory of an empty one in the body. */
function hasTooManyFields(body: Buffer | undefined, type: string): boolean {
  // Parsers take the first boundary that a type names, so each one counts.
  const boundaries = [...type.matchAll(/boundary="?([^";\\]*)/gi)].map(([, name]) => `--${name!.trim()}`);
  return (isMultipart(type) ? boundaries : ["&"]).some((separator) => {
    let count = 0;
    for (let at = body?.indexOf(separator) ?? -1; at >= 0; at = body!.indexOf(separator, at + 1)) {
      if (++count > FIELDS_MAX) return true;
    }
    return false;
  });
}

/** Returns the options by which a copy of a signed request is not applied again, also at another node. */
export function once(request: FastifyRequest): { readonly idempotencyKey?: string } {
  const idempotencyKey = signatureKey(request);
  return idempotencyKey === undefined ? {} : { idempotencyKey };
}

export function textOf(form: FormData | URLSearchParams, name: string): string {
  const value = form.get(name);
  return typeof value === "string" ? value.trim() : "";
}
