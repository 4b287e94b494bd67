// The browser's module for both `lockstep/ui` and `lockstep/ui/jsx-runtime`.
import "./ui.css";

export * from "./index.ts";
export * from "./jsx-runtime.ts";
