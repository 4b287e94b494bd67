// Given to a node of the checkout `?build=` with `node --import`, it begins a new log with service versions up to
// `?version=`, as if an operator had installed that build without activating it. The build itself supports what it did.
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const options = new URL(import.meta.url).searchParams;
const versionMax = Number(options.get("version"));
const module = pathToFileURL(join(options.get("build"), "cluster/dist/members/activation.js"));
const { Activation } = await import(module.href);
const highest = Object.getOwnPropertyDescriptor(Activation.prototype, "initialSteps");

Object.defineProperty(Activation.prototype, "initialSteps", {
  get() {
    return highest.get.call(this).map((step) => ({ ...step, version: Math.min(step.version, versionMax) }));
  },
});
