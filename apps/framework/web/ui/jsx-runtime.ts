// The compiler imports this for JSX. Hooks work only with the web UI's own copy of Preact.
export { Fragment, type JSX, jsx, jsxs } from "preact/jsx-runtime";
