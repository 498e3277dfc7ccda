// Part of `arpeggio check`: warns about values that look like references but reach the task unchanged, such as Argo's
// `{{steps.day.outputs.result}}` or a misspelt `{$results: day}`. Arguments may be templates, shell commands or database
// queries, so a pattern is either specific to a workflow engine, or names a step or a parameter of this object.
import { nearestWord } from '#core/base/nearest-word.ts';
import { parameterKey } from '#core/runs/templates/fill-parameters.ts';
import { holdsUserData, payloadKeys } from '#core/resources/validation/empty-keys.ts';
import { namedResultKey } from '#core/resources/workflow/named-result.ts';
import { scheduleKey } from '#core/runs/schedules/run-times.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';

/** The kind of object in which each reference is replaced. `$result` is replaced in all. */
const onlyIn: Readonly<Record<string, string>> = { [parameterKey]: 'WorkflowTemplate', [scheduleKey]: 'CronWorkflow' };

/**
 * The start of an expression in Argo and Airflow (`{{`), Tekton (`$(`), GitHub Actions (`${{`) or a shell (`${`). After
 * Argo's `{{=`, a reference may also be the argument of a function.
 */
const opening = String.raw`(?:\{\{(?:=(?:[^{}]*?[^\w.{}])??)?|\$\(|\$\{)\s*`;
const name = String.raw`(?:\.|\[['"])(?<name>[A-Za-z][\w-]*)(?:['"]\])?`;

interface TextPattern {
  /** Its group `name` is the step or the parameter. */
  readonly pattern: RegExp;
  readonly key: string;
  /** Whether ordinary text may match too, so that the name must be that of a step or a parameter. */
  readonly needsKnownName?: true;
}

const expression = (source: string): RegExp => new RegExp(opening + source, 'g');
const wholeText = /^(?:\$?\{\{\s*|\$\{|\$\(|\$(?:result|parameter)s?[.:]\s*)(?<name>[\w-]+)(?:\.[\w.-]*)?\s*[})]*$/g;

const textPatterns: readonly TextPattern[] = [
  { key: namedResultKey, pattern: /\{\s*["']?\$results?["']?\s*:\s*["']?(?<name>[\w.-]+)/g },
  { key: parameterKey, pattern: /\{\s*["']?\$param(?:eter)?s?["']?\s*:\s*["']?(?<name>[\w-]+)/g },
  { key: scheduleKey, pattern: /\{\s*["']?\$schedule["']?\s*:\s*["']?(?<name>\w+)/g },
  { key: namedResultKey, pattern: expression(String.raw`(?:steps|tasks|needs|jobs)${name}\.(?:output|result)s?\b`) },
  { key: namedResultKey, pattern: expression(String.raw`\w+\.xcom_pull\((?:task_ids=)?["']?(?<name>[\w-]*)`) },
  { key: parameterKey, pattern: expression(String.raw`(?:inputs|workflow)\.param(?:eter)?s${name}`) },
  { key: parameterKey, pattern: new RegExp(String.raw`\$\((?:tt\.)?params${name}(?:\[[*\d]+\]|\.[\w-]+)?\)`, 'g') },
  {
    key: parameterKey,
    pattern: new RegExp(String.raw`\$\{\{\s*(?:inputs|parameters|matrix|vars|env|secrets|github)${name}`, 'g'),
  },
  { key: scheduleKey, pattern: expression(String.raw`workflow\.scheduledTime\b`) },
  { key: namedResultKey, pattern: expression(`(?:steps|tasks|results?)${name}`), needsKnownName: true },
  { key: parameterKey, pattern: expression(`(?:param(?:eter)?s?|inputs)${name}`), needsKnownName: true },
  { key: namedResultKey, pattern: wholeText, needsKnownName: true },
  { key: parameterKey, pattern: wholeText, needsKnownName: true },
];

/** Variables of Argo and Tekton for which no reference exists. */
const engineVariables = [
  /\{\{=?\s*(?:workflow\.(?:name|namespace|uid|status|failures|duration|creationTimestamp|outputs)|inputs\.(?:parameters|artifacts))\b/,
  /\$\((?:context\.(?:pipeline|task)(?:Run|Task)?\.[\w-]+|(?:workspaces|results)\.[\w-]+\.path|tasks\.status)\)/,
];

/** A loop of Handlebars or Jinja has an `item` of its own. */
const itemOutsideLoop = /^(?!.*\{(?:\{#|%)).*\{\{\s*item(?:\.[\w.-]+)?\s*\}\}/s;

/** Keys that are not misspellings, but other words for a reference. */
const synonyms = [
  { key: namedResultKey, pattern: /^\$(?:steps?|tasks?|outputs?)$/i },
  { key: parameterKey, pattern: /^\$(?:params?|inputs?)$/i },
];

interface Scope {
  readonly kind: string;
  /** The names of the steps and of the parameters, by the key that refers to them. */
  readonly names: Readonly<Record<string, ReadonlySet<unknown>>>;
}

interface Located {
  readonly path: string;
  readonly value: unknown;
}

/** Returns a warning for each mistaken reference in arguments, items of maps and values of parameters. */
export function checkMistakenReferences(manifest: Manifest): readonly Finding[] {
  const { kind } = manifest;
  const spec = fieldsOf(fieldsOf(manifest.value)['spec']);
  // The arguments of a sent canvas are the app's own data.
  if (!kind.includes('Workflow') || spec['celeryCanvas'] !== undefined) return [];
  const { parameters, ...steps } = spec;
  const declared = Array.isArray(parameters) ? parameters.map((each) => fieldsOf(each)['name']) : [];
  const scope = { kind, names: { [namedResultKey]: new Set(stepNamesIn(steps)), [parameterKey]: new Set(declared) } };
  return userValuesIn({ path: 'spec', value: spec }, false).flatMap(({ path, value }) => {
    const message = typeof value === 'string' ? mistakeInText(value, path, scope) : mistakeInObject(value, scope);
    return message === undefined ? [] : [findingOf(manifest, path, { severity: 'warning', message })];
  });
}

function stepNamesIn(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value.flatMap(stepNamesIn);
  return Object.entries(fieldsOf(value)).flatMap(([key, inner]) => {
    if (key === 'name') return [inner];
    return payloadKeys.has(key) || key === 'template' || key === 'limit' ? [] : stepNamesIn(inner);
  });
}

/** Lists the user's own values at every depth. */
function userValuesIn(located: Located, isUserValue: boolean): readonly Located[] {
  const { path, value } = located;
  const inner = Array.isArray(value)
    ? value.flatMap((item: unknown, index) => userValuesIn({ path: `${path}[${index}]`, value: item }, isUserValue))
    : Object.entries(fieldsOf(value)).flatMap(([key, item]) => {
        const startsHere = holdsUserData(key, Array.isArray(item));
        const segment = /^[\w$-]+$/.test(key) ? key : JSON.stringify(key);
        return userValuesIn({ path: `${path}.${segment}`, value: item }, isUserValue || startsHere);
      });
  return isUserValue ? [located, ...inner] : inner;
}

function mistakeInText(text: string, path: string, scope: Scope): string | undefined {
  if (!/[{$]/.test(text)) return undefined;
  const problem = 'the task would get this text as it is, because nothing is substituted inside a string';
  if (path.includes('.map.') && itemOutsideLoop.test(text))
    return `${problem}; a map passes its item as the first argument, so use that in the task`;
  for (const { pattern, key, needsKnownName } of textPatterns) {
    const names = Array.from(text.matchAll(pattern), ({ groups }) => groups?.['name'] ?? '');
    const found = names.find((each) => needsKnownName !== true || scope.names[key]?.has(each) === true);
    if (found !== undefined) return `${problem}; ${adviceFor(key, found, scope)}`;
  }
  const isVariable = engineVariables.some((pattern) => pattern.test(text));
  return isVariable ? `${problem}; Arpeggio has no such variable, so pass the value itself` : undefined;
}

function mistakeInObject(value: unknown, scope: Scope): string | undefined {
  const entries = Object.entries(fieldsOf(value));
  const [written, target] = entries[0] ?? [''];
  const key = entries.length === 1 ? intendedKeyOf(written) : undefined;
  if (key === undefined || typeof target !== 'string') return undefined;
  const problem = 'the task would get this object as it is, because';
  if (key !== written) return `${problem} ${written} is not a reference; ${adviceFor(key, target, scope)}`;
  const kind = onlyIn[key];
  // In the other kinds, a reference that is not replaced is an error.
  if (kind === undefined || scope.kind !== 'Workflow') return undefined;
  return `${problem} ${key} is replaced only in a ${kind}`;
}

function intendedKeyOf(written: string): string | undefined {
  if (!written.startsWith('$')) return undefined;
  const synonym = synonyms.find(({ pattern }) => pattern.test(written));
  return synonym?.key ?? nearestWord(written, [namedResultKey, parameterKey, scheduleKey]);
}

function adviceFor(key: string, target: string, { kind }: Scope): string {
  const placeholder = key === scheduleKey ? 'time' : 'NAME';
  const where = (onlyIn[key] ?? kind) === kind ? '' : ` in a ${onlyIn[key] ?? ''}`;
  return `write {${key}: ${target === '' ? placeholder : target}} as a whole value${where}`;
}
