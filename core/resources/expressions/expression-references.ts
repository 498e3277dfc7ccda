// Walks the syntax tree of a CEL condition to check that it uses only the allowed variables and functions, and to
// collect the steps that it refers to.
import { fail, ok, type Result } from '#core/base/result.ts';
import { nearestWord } from '#core/base/nearest-word.ts';
import { celNameOf } from './syntax-hints.ts';
import { callOf, fieldOf, childNodesOf, type Call, type SyntaxNode } from './syntax.ts';

/** The names that an expression uses. */
export interface ExpressionReferences {
  /** The names of all steps, in the order of the text. */
  readonly stepNames: readonly string[];
  /** The steps whose results it reads. */
  readonly resultNames: readonly string[];
  readonly usesResult: boolean;
}

/** The names that an expression may use. */
export interface Vocabulary {
  readonly values: readonly string[];
  /** Variables that have fields, with the names of these fields. */
  readonly fields: ReadonlyMap<string, readonly string[]>;
  /** Whether `steps.NAME.result` and `steps.NAME.state` are available. */
  readonly hasSteps: boolean;
  /** All these names, as text for an error message. */
  readonly known: string;
}

const functions = ['has', 'size', 'int', 'double', 'string', 'bool', 'type', 'dyn'];
const macros = ['all', 'exists', 'exists_one', 'map', 'filter'];
const methods = [...macros, 'size', 'contains', 'startsWith', 'endsWith', 'lowerAscii', 'upperAscii', 'trim', 'split'];
/** Names of `size` in other languages. */
const sizeAliases = ['len', 'length', 'count'];
const typeNames = ['int', 'uint', 'double', 'string', 'bool', 'list', 'map', 'null_type', 'type'];
/** The library caches every type that it meets, forever. This limit keeps their number small. */
const maxTypeDepth = 4;

interface Findings {
  readonly steps: Set<string>;
  readonly results: Set<string>;
  usesResult: boolean;
  readonly vocabulary: Vocabulary;
}

/**
 * Collects the names that a parsed expression uses, or returns the first problem that makes it invalid as a condition.
 */
export function collectReferences(root: SyntaxNode, vocabulary: Vocabulary): Result<ExpressionReferences, string> {
  if (typeDepthOf(root) > maxTypeDepth)
    return fail(`nests lists and maps more than ${maxTypeDepth} levels deep; build such a value in a task`);
  const findings: Findings = { steps: new Set(), results: new Set(), usesResult: false, vocabulary };
  const problem = visit(root, findings, []);
  if (problem !== undefined) return fail(problem);
  const { steps, results, usesResult } = findings;
  return ok({ stepNames: [...steps], resultNames: [...results], usesResult });
}

/** Returns the first problem within a node. `variables` are those of the enclosing macros. */
function visit(node: SyntaxNode, findings: Findings, variables: readonly string[]): string | undefined {
  if (node.op === 'id') return visitName(String(node.args), findings, variables);
  const call = callOf(node);
  if (call !== undefined) return visitCall(call, findings, variables);
  const access = visitAccess(node, findings, variables);
  if (access !== undefined) return access === validAccess ? undefined : access;
  return visitAll(childNodesOf(node), findings, variables);
}

function visitAll(nodes: readonly SyntaxNode[], findings: Findings, variables: readonly string[]): string | undefined {
  for (const node of nodes) {
    const problem = visit(node, findings, variables);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function visitName(name: string, findings: Findings, variables: readonly string[]): string | undefined {
  if (variables.includes(name) || typeNames.includes(name)) return undefined;
  const { values, fields, hasSteps, known } = findings.vocabulary;
  if (values.includes(name)) {
    findings.usesResult ||= name === 'result';
    return undefined;
  }
  if (hasSteps && name === 'steps')
    return 'uses steps without a step name; write steps.NAME.result or steps.NAME.state';
  if (name === 'parameters') return 'uses parameters, which only a WorkflowTemplate has, and only as parameters.NAME';
  const celName = celNameOf(name);
  if (celName !== undefined) return `uses ${name}, which is not CEL; write ${celName}`;
  const knownFields = fields.get(name);
  return knownFields === undefined
    ? `uses the unknown variable ${name}; the available variables are ${known}`
    : `uses ${name} without a field; write ${fieldsText(name, knownFields, 'or')}`;
}

/** For example `run.name, run.namespace or run.uid`. */
function fieldsText(name: string, fields: readonly string[], conjunction: string): string {
  const all = fields.map((field) => `${name}.${field}`);
  return `${all.slice(0, -1).join(', ')} ${conjunction} ${all.at(-1) ?? ''}`;
}

function visitCall(call: Call, findings: Findings, variables: readonly string[]): string | undefined {
  const { name, receiver, args } = call;
  const allowed = receiver === undefined ? functions : methods;
  if (!allowed.includes(name)) return unknownCall(name, allowed);
  const [first] = args;
  const isMacro = receiver !== undefined && macros.includes(name);
  if (!isMacro || first?.op !== 'id')
    return visitAll([...(receiver === undefined ? [] : [receiver]), ...args], findings, variables);
  const variable = String(first.args);
  if (isReservedName(variable, findings.vocabulary))
    return `declares the variable ${variable}, but that name is reserved; use another name in ${name}(…)`;
  return visit(receiver, findings, variables) ?? visitAll(args.slice(1), findings, [...variables, variable]);
}

function isReservedName(name: string, { values, fields, hasSteps }: Vocabulary): boolean {
  return values.includes(name) || fields.has(name) || typeNames.includes(name) || (hasSteps && name === 'steps');
}

function unknownCall(name: string, allowed: readonly string[]): string {
  if (sizeAliases.includes(name)) return `calls ${name}(), which conditions do not support; write size(…)`;
  const near = nearestWord(name, allowed);
  return near === undefined
    ? `calls ${name}(), which conditions do not support; the supported functions are ${allowed.join(', ')}`
    : `calls ${name}(), which conditions do not support; did you mean ${near}?`;
}

/** Result of `visitAccess` for a valid access whose parts need no further check. */
const validAccess = '';

/** Checks access to `steps` and to variables with fields. Returns undefined for any other access. */
function visitAccess(node: SyntaxNode, findings: Findings, variables: readonly string[]): string | undefined {
  const access = fieldOf(node);
  if (access === undefined) return undefined;
  const { of, field } = access;
  for (const [name, fields] of findings.vocabulary.fields)
    if (isName(of, name, variables))
      return fields.includes(field)
        ? validAccess
        : `uses the unknown field ${name}.${field}; the available fields are ${fieldsText(name, fields, 'and')}`;
  return findings.vocabulary.hasSteps ? visitStep(access, findings, variables) : undefined;
}

type Access = NonNullable<ReturnType<typeof fieldOf>>;

function visitStep({ of, field }: Access, findings: Findings, variables: readonly string[]): string | undefined {
  const step = fieldOf(of);
  if (step === undefined || !isName(step.of, 'steps', variables))
    return isName(of, 'steps', variables)
      ? `uses steps.${field} without a field; write steps.${field}.result or .state`
      : undefined;
  if (field !== 'result' && field !== 'state')
    return (
      `uses the unknown field steps.${step.field}.${field}; the available fields are steps.${step.field}.result ` +
      'and .state'
    );
  findings.steps.add(step.field);
  if (field === 'result') findings.results.add(step.field);
  return validAccess;
}

function isName(node: SyntaxNode, name: string, variables: readonly string[]): boolean {
  return node.op === 'id' && node.args === name && !variables.includes(name);
}

/** The greatest nesting depth of lists and maps in the types that a node can create. */
function typeDepthOf(node: SyntaxNode): number {
  const depths = childNodesOf(node).map(typeDepthOf);
  if (node.op === 'list' || node.op === 'map') return 1 + Math.max(0, ...depths);
  // The result of `map` can be as deep as the entries of its receiver plus what the expression puts around them.
  return callOf(node)?.name === 'map' ? 1 + depths.reduce((sum, depth) => sum + depth, 0) : Math.max(0, ...depths);
}
