import type { Caller } from "@lockstep/domain/contract/cluster-port";
import { Catalog } from "@lockstep/gateway/catalog";
import { LockstepError } from "@lockstep/gateway/client";
import { allProtocolsOf } from "@lockstep/host/application";
import { ClusterChannel } from "@lockstep/host/cluster-channel";
import { loadApplication } from "@lockstep/host/node/application-folder";
import { developerOf } from "@lockstep/host/node/application-roles";
import type { ApplicationOutline, RequestName } from "../../application-outline.ts";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { pathOf, requestNamed } from "../../input/named-request.ts";
import { encoded, type Fields } from "../../input/request-fields.ts";
import type { Answered, RequestOptions } from "./request-commands.ts";

const TIMEOUT_MS = 10_000;

/** Sends a request as any principal. The native port takes encoded messages, so this loads the application. */
export async function overNativePort(
  cluster: NamedCluster<ApplicationOutline>,
  request: RequestName,
  fields: Fields,
  options: RequestOptions,
): Promise<Answered> {
  const application = await loadApplication(cluster.application.loadedAs);
  const catalog = new Catalog(allProtocolsOf(application));
  const entry = requestNamed(catalog.requests, request.kind, pathOf(request));
  const message = encoded(entry, fields);
  if (entry.isOfHistory) {
    throw new Error(
      `${entry.name} is answered only by gateways: use the principal's key (--key) instead of --principal`,
    );
  }
  const { protocols } = application;
  const { contract } = protocols.find((each) => each.contract.name === entry.service)!;
  const caller: Caller = {
    principalId: options.principal!,
    roles: options.roles ?? developerOf(application).roles,
  };
  return cluster.connected(async ({ client: port }) => {
    const channel = new ClusterChannel({ port, caller, protocols, timeoutMs: TIMEOUT_MS });
    const answer = catalog.answer(await channel.request(contract.schemaId, message));
    if (answer.kind === "rejection") throw LockstepError.from({ ...answer.problem });
    return { body: answer.body, position: channel.lastPosition };
  });
}
