// The entry point `lockstep/ui`, for browsers (docs/building/web-ui.md).
export { useEffect, useMemo, useRef, useState } from "preact/hooks";
export { addPanel, addScreen, type PanelDefinition, type ScreenDefinition } from "./additions.tsx";
export { Button, Choice, Form, TextField } from "./forms.tsx";
export { Facts, Panel, Table } from "./layout.tsx";
export { formatAmount, formatTime, parseAmount, type Session, useSession } from "./session.ts";
export { type QueryState, refreshQueries, type TypedClient, typedClient } from "./typed-client.ts";
