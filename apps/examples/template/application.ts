import type { Application } from "lockstep";
import { protocol } from "lockstep/contract";
import { Role, templateContract } from "./template-contract.ts";
import { templateHistory } from "./template-history.ts";
import type { TemplateHistoryMessages } from "./template-history-messages.ts";
import { templateCodecs, type TemplateMessages, templateService } from "./template-messages.ts";
import { Template } from "./template-service.ts";

export const application: Application<TemplateMessages | TemplateHistoryMessages> = {
  name: "template",
  description: "Adds amounts to a total.",
  module: import.meta.url,
  roles: Role,
  services: () => [templateService(new Template())],
  protocols: [protocol(templateContract, templateCodecs)],
  projections: [templateHistory],
};
