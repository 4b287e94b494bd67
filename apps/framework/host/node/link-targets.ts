import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import type { LinkTarget } from "@lockstep/cluster/remote-services/courier";
import type { Service } from "@lockstep/domain/contract/context";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Application } from "../application.ts";
import type { LinkOption } from "./options/links.ts";

/**
 * Finds the clusters of the services that the application calls and does not run itself.
 *
 * @param services the application's
 * @throws NoLinkError, SecretFileError
 */
export function linkTargets(
  application: Application,
  links: readonly LinkOption[],
  services: readonly Service[] = application.services(),
): LinkTarget[] {
  if (application.linkTargets !== undefined) return application.linkTargets(links);
  const called = new Set(services.flatMap(({ calls = [] }) => calls));
  for (const { schemaId } of services) called.delete(schemaId);
  const others = application.calls ?? [];
  return [...called].map((schemaId) => {
    const other = others.find(({ protocols }) =>
      protocols.some(({ contract }) => contract.schemaId === schemaId),
    );
    const link = links.find(({ name }) => name === other?.name);
    if (link === undefined) {
      throw new CodedError(
        "NO_LINK",
        other === undefined
          ? `${application.name} calls the service with schema id ${schemaId}, which none of its applications has: ` +
              "name one in `calls` of its application.ts"
          : `${application.name} calls the services of ${other.name}, which run in another cluster. Add its address: ` +
              `--link ${other.name}=host:port,host:port@FILE, where FILE is a copy of that cluster's client-secret`,
      );
    }
    const { name, endpoints, secretPath } = link;
    return { schemaId, name, endpoints, secret: readClientSecret(secretPath) };
  });
}
