import { Signer } from "@lockstep/gateway/client/requests/credentials";
import { nodes } from "@lockstep/web/page/session/nodes.ts";
import { person } from "@lockstep/web/page/session/person.ts";
import { clientOptions } from "@lockstep/web/page/session/session.ts";

/**
 * Requests one of a node's staff routes as the signed-in user. The node answers a redirect with 204 and its
 * `location`, because the next request needs a signature of its own.
 *
 * @param form makes the request a POST
 */
export async function staffFetch(
  path: string,
  accept: string,
  form?: URLSearchParams | FormData,
): Promise<Response> {
  const method = form === undefined ? "GET" : "POST";
  // The form is encoded here, because a signature covers its bytes, including the random boundary of an upload.
  const encoded = new Response(form);
  const body = new Uint8Array(await encoded.arrayBuffer());
  const headers = new Headers([...encoded.headers, ["accept", accept], ["x-staff-screen", "1"]]);
  const origin = answeringOrigin();
  // A session's cookie is only for the node that served the page. Elsewhere its key signs, as an API key does.
  if (person.peek() === undefined || origin !== location.origin) {
    const signer = new Signer(clientOptions.peek()!);
    const { timestamp, signature } = await signer.sign({ method, path, body });
    headers.set("x-lockstep-key", signer.key);
    if (timestamp !== undefined) headers.set("x-lockstep-timestamp", timestamp);
    if (signature !== undefined) headers.set("x-lockstep-signature", signature);
  }
  return fetch(origin + path, { method, headers, ...(form !== undefined && { body }) });
}

/** Returns the node that served the page, or another while that one does not answer. */
function answeringOrigin(): string {
  const urls = nodes.peek().flatMap(({ url, report }) => (report === undefined ? [] : [url]));
  return urls.includes(location.origin) ? location.origin : (urls[0] ?? location.origin);
}
