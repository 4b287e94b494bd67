import { accessContract } from "@lockstep/domain/access/access-contract";
import { accessCodecs, type AccessMessages, accessService } from "@lockstep/domain/access/access-messages";
import { Access } from "@lockstep/domain/access/access-service";
import { fixSessionPart } from "@lockstep/domain/access/fix-session-part";
import { protocol } from "@lockstep/domain/contract/protocol";
import { defineFeature, type Feature } from "../feature.ts";
import { hasPart } from "../node/application-folder.ts";
import { accessApiGroups } from "./access-api-groups.ts";

/** A fork may have deleted the only client of these. */
const withheld = hasPart("fix") ? undefined : new Set(Object.values(fixSessionPart).flatMap(Object.keys));
const offered = { ...protocol(accessContract, accessCodecs), withheld };

/** Principals, API keys and sign-in. Without it, an application has only the development key. */
export const access: Feature<unknown, AccessMessages> = defineFeature({
  name: "access",
  services({ principals }) {
    const service = new Access();
    principals.lookUp = (principalId) => service.rolesOf(principalId);
    return [accessService(service)];
  },
  protocols: [offered],
  apiGroups: accessApiGroups,
});
