import { type Node, parseSync, Visitor } from "oxc-parser";

/**
 * Lists the places in a source file that discard an error and give no reason, as `path:line`.
 *
 * A handler discards its error if it never mentions it and throws nothing. Handlers are `catch` clauses, the rejection
 * callbacks of `catch` and `then`, and listeners for "error". `allSettled` discards if it is a statement.
 * The reason is a comment in the handler, at the end of its last line, or on the line above it or above its statement.
 */
export function unexplainedDiscards(path: string, source: string): string[] {
  if (!/catch|allSettled|\.then\(|"error"/.test(source)) return [];
  const { program, comments } = parseSync(path, source);
  const discards: Node[] = [];
  const statements: Node[] = [];
  const uses: Array<{ name: string; start: number }> = [];
  const handlers: Array<{ handler: Node; parameter: Node | null | undefined; body: Node }> = [];
  const addStatement = (node: Node): void => void statements.push(node);
  new Visitor({
    Identifier: ({ name, start }) => void uses.push({ name, start }),
    ThrowStatement: ({ start }) => void uses.push({ name: "throw", start }),
    CatchClause: (handler) => void handlers.push({ handler, parameter: handler.param, body: handler.body }),
    VariableDeclaration: addStatement,
    ReturnStatement: addStatement,
    ExpressionStatement(node) {
      addStatement(node);
      const { expression } = node;
      const isUnused = expression.type === "AwaitExpression" || expression.type === "UnaryExpression";
      if (methodOf(isUnused ? expression.argument : expression) === "allSettled") discards.push(node);
    },
    CallExpression(call) {
      const [first, second] = call.arguments;
      const method = methodOf(call) ?? "";
      const isListener = /^(on|once)$/.test(method) && first?.type === "Literal" && first.value === "error";
      const handler = method === "catch" ? first : method === "then" || isListener ? second : undefined;
      if (handler?.type !== "ArrowFunctionExpression" && handler?.type !== "FunctionExpression") return;
      handlers.push({ handler, parameter: handler.params[0], body: handler.body! });
    },
  }).visit(program);

  for (const { handler, parameter, body } of handlers) {
    if (parameter && parameter.type !== "Identifier") continue; // It takes the error apart.
    const isHandled = uses.some(
      ({ name, start }) => (name === "throw" || name === parameter?.name) && isWithin(start, body),
    );
    if (!isHandled) discards.push(handler);
  }

  const lineOf = (offset: number): number => source.slice(0, offset).split("\n").length;
  const isExplained = (node: Node): boolean => {
    const statement = statements.findLast((each) => isWithin(node.start, each));
    const firstLines =
      node.type === "CatchClause" ? [] : [node, statement ?? node].map(({ start }) => lineOf(start));
    return comments.some(
      ({ type, start }) =>
        isWithin(start, node) ||
        lineOf(start) === lineOf(node.end) ||
        (type === "Line" && firstLines.includes(lineOf(start) + 1)),
    );
  };
  return discards.filter((node) => !isExplained(node)).map(({ start }) => `${path}:${lineOf(start)}`);
}

function methodOf(node: Node): string | undefined {
  if (node.type !== "CallExpression" || node.callee.type !== "MemberExpression") return undefined;
  return node.callee.property.type === "Identifier" ? node.callee.property.name : undefined;
}

const isWithin = (offset: number, { start, end }: Node): boolean => offset >= start && offset < end;
