import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { contract, type ContractRequest, loadContract, selected, wordsOf } from "./contract.ts";
import { EventLog, followEvents } from "./event-log.tsx";
import { RequestForm } from "./request-form.tsx";
import "./contract.css";

export async function loadContractScreen(): Promise<typeof ContractScreen> {
  await loadContract();
  return ContractScreen;
}

/** Screen with all commands and queries of an application, from its contracts. */
export function ContractScreen(): JSX.Element {
  useEffect(followEvents, []);
  const { services = [], requests = [] } = contract.value ?? {};
  return (
    <main class="contract">
      <nav class="panel scroll" aria-label="Commands and queries">
        {services.map(({ name, doc }) => {
          const own = requests.filter(({ service }) => service === name);
          return (
            <section key={name}>
              <h1 title={doc}>{wordsOf(name)}</h1>
              <RequestList title="Commands" requests={own.filter(({ kind }) => kind === "command")} />
              <RequestList title="Queries" requests={own.filter(({ kind }) => kind === "query")} />
            </section>
          );
        })}
      </nav>
      {selected.value !== undefined && <RequestForm request={selected.value} />}
      <EventLog />
    </main>
  );
}

interface RequestListProps {
  readonly title: string;
  readonly requests: readonly ContractRequest[];
}

function RequestList({ title, requests }: RequestListProps): JSX.Element | null {
  if (requests.length === 0) return null;
  return (
    <>
      <h2 class="dim">{title}</h2>
      <ul>
        {requests.map((request) => (
          <li key={request.name}>
            <button
              type="button"
              aria-pressed={request === selected.value}
              onClick={() => (selected.value = request)}
            >
              {wordsOf(request.name)}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
