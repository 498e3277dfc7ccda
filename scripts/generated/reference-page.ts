// Generates docs/look-up/reference.md, which documents every field of every custom resource and every condition reason,
// from the schemas in `core/resources`.
import { resourceKinds, resourceNames, type ResourceKind } from '#core/resources/api-group.ts';
import { connectionKeys, connectionSecretType } from '#core/connection/connection.ts';
import { buildObjectSchema } from '#core/resources/crd/custom-resource-definition.ts';
import type { OpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { isPatternRule } from '#core/resources/crd/pattern-messages.ts';
import { gpusUsableReasons } from '#core/resources/worker-pool/gpus.ts';
import { beatSendingReasons } from '#core/resources/worker-pool/beat-sending-reasons.ts';
import { workloadFollowedReasons } from '#core/resources/worker-pool/workload-ref.ts';
import {
  failureTypes,
  messagesKeptReasons,
  podsSchedulableReasons,
  scalingDecisionReasons,
  scalingLimitedReasons,
  settingsSafeReasons,
  taskQueueEventReasons,
  taskQueueReasons,
  workerPoolEventReasons,
  workerPoolReadyReasons,
  workflowEventReasons,
  workflowReasons,
  workflowTemplateReasons,
} from '#core/resources/reasons.ts';
import { redisMemoryReasons } from '#core/resources/task-queue/redis-memory-reasons.ts';
import { takesCanvasesReasons } from '#core/resources/task-queue/takes-canvases-reasons.ts';
import { cronWorkflowReasons, skipReasons } from '#core/resources/schedules/schedule-reasons.ts';
import { perRunKeys } from '#core/resources/templates/workflow-template.ts';
import { buildTable } from './markdown-table.ts';

/** Every reason with its meaning, grouped by where it is shown. */
export const reasonTables = {
  'Workflow, condition Succeeded (the column STATE)': workflowReasons,
  'Workflow, type of a failure that no worker raised': failureTypes,
  'Workflow, Kubernetes events': workflowEventReasons,
  'WorkflowTemplate, condition Ready': workflowTemplateReasons,
  'CronWorkflow, condition Ready': cronWorkflowReasons,
  'CronWorkflow, why a time was skipped': skipReasons,
  'TaskQueue, condition Ready': taskQueueReasons,
  'TaskQueue, condition MessagesKept': messagesKeptReasons,
  'TaskQueue, condition TakesCanvases': takesCanvasesReasons,
  'TaskQueue, condition RedisMemoryAvailable': redisMemoryReasons,
  'TaskQueue, Kubernetes events': taskQueueEventReasons,
  'WorkerPool, condition Ready': workerPoolReadyReasons,
  'WorkerPool, condition ScalingLimited': scalingLimitedReasons,
  'WorkerPool, condition PodsSchedulable': podsSchedulableReasons,
  'WorkerPool, condition SettingsSafe': settingsSafeReasons,
  'WorkerPool, condition BeatSending': beatSendingReasons,
  'WorkerPool, condition WorkloadFollowed': workloadFollowedReasons,
  'WorkerPool, condition GpusUsable': gpusUsableReasons,
  'WorkerPool, Kubernetes events': workerPoolEventReasons,
  'WorkerPool, status.lastDecision': scalingDecisionReasons,
} as const;

/** Returns the page as Markdown. The field descriptions are those that `kubectl explain` shows. */
export function buildReferencePage(): string {
  const reasons = Object.entries(reasonTables).map(
    ([title, table]) =>
      `### ${title}\n\n${buildTable(
        ['Reason', 'Meaning'],
        Object.entries(table).map(([word, meaning]) => [`\`${word}\``, meaning]),
      )}`,
  );
  return (
    [
      '<!-- Made by npm run generate from core/resources; do not edit. -->',
      '# Reference',
      'Every field of every resource, the connection Secret, and every reason a condition may have. `kubectl ' +
        'explain workflow.spec` shows the same descriptions. A nested element has the same fields as the spec, ' +
        'plus `name`, `when`, `onFailure` and `dependsOn` ([workflows.md](../write/workflows.md)); a task in ' +
        '`link`, `linkError` and `finally` has the fields from `task` to `waitLimit`.',
      ...resourceKinds.flatMap(buildKindSections),
      buildConnectionSection(),
      '## Reasons',
      ...reasons,
      '',
    ]
      .join('\n\n')
      .trimEnd() + '\n'
  );
}

function buildKindSections(kind: ResourceKind): string[] {
  const { plural, shortName } = resourceNames[kind];
  const schema = buildObjectSchema(kind);
  const { spec = {}, status = {} } = schema.properties ?? {};
  return [
    `## ${kind}`,
    `${schema.description ?? ''} Plural \`${plural}\`, short name \`${shortName}\`.`,
    `### ${kind} spec`,
    ...(kind === 'WorkflowTemplate' ? buildTemplateFields(spec) : [buildFieldTable(spec, '', true)]),
    `### ${kind} status`,
    buildFieldTable(status, '', false),
  ];
}

/** Lists only a template's parameters. Its other fields are those of a Workflow, and are not repeated. */
function buildTemplateFields({ properties: { parameters = {} } = {} }: OpenApiSchema): string[] {
  return [
    `A template has the fields of [a Workflow's spec](#workflow-spec) except ${perRunKeys.map((key) => `\`${key}\``).join(', ')}. It also has these fields ([templates.md](../write/templates.md)):`,
    buildFieldTable({ properties: { parameters } }, '', false),
  ];
}

function buildFieldTable(schema: OpenApiSchema, prefix: string, withRules: boolean): string {
  const rows = describeFields(schema, prefix);
  const table = buildTable(['Field', 'Type', 'Default', 'Meaning'], rows);
  const rules = withRules ? (schema['x-kubernetes-validations'] ?? []).map(({ message }) => `- ${message}`) : [];
  return rules.length === 0
    ? table
    : `${table}\n\nThe API server rejects an invalid spec with one of these messages:\n\n${rules.join('\n')}`;
}

function describeFields(schema: OpenApiSchema, prefix: string): string[][] {
  const required = new Set(schema.required);
  return Object.entries(schema.properties ?? {}).flatMap(([name, field]) => {
    const path = `${prefix}${name}`;
    const defaultText = required.has(name) ? '*required*' : showDefault(field);
    return [[`\`${path}\``, typeOf(field), defaultText, meaningOf(field)], ...describeInner(field, path)];
  });
}

/**
 * Elements can be nested indefinitely, and many fields contain a task. Their fields are described only once, under
 * `spec`.
 */
function describeInner(field: OpenApiSchema, path: string): string[][] {
  const inner = field.items ?? field;
  if (isElement(inner) || isTask(inner) || path === 'map.retry') return [];
  if (field.items?.properties !== undefined) return describeFields(field.items, `${path}[].`);
  return describeFields(field, `${path}.`);
}

function isElement(schema: OpenApiSchema): boolean {
  return schema.properties?.['chain'] !== undefined;
}

/** Whether the schema is that of a single task, as in `link`. */
function isTask(schema: OpenApiSchema): boolean {
  return schema.properties?.['kwargs'] !== undefined && schema.properties['over'] === undefined;
}

function typeOf(field: OpenApiSchema): string {
  if (field.enum !== undefined) return field.enum.map((word) => `\`${String(word)}\``).join(', ');
  if (field['x-kubernetes-int-or-string'] === true) return 'quantity';
  if (isElement(field)) return 'element';
  if (isTask(field)) return 'task';
  if (field.items !== undefined) return `list of ${itemTypeOf(field.items)}`;
  if (typeof field.additionalProperties === 'object') return `map of ${typeOf(field.additionalProperties)}`;
  return field.type === undefined ? 'any JSON' : `${field.type}${describeRange(field)}`;
}

function itemTypeOf(items: OpenApiSchema): string {
  if (isElement(items)) return 'elements';
  return isTask(items) ? 'tasks' : typeOf(items);
}

function describeRange({ minimum, maximum }: OpenApiSchema): string {
  if (typeof maximum !== 'number' || maximum === 2_147_483_647) return '';
  return typeof minimum === 'number' ? ` ${minimum}–${maximum}` : ` up to ${maximum}`;
}

function showDefault(field: OpenApiSchema): string {
  return field['default'] === undefined ? '' : `\`${JSON.stringify(field['default']).replaceAll('"', '')}\``;
}

function meaningOf(field: OpenApiSchema): string {
  // Rules about the format of a string are left out, because the field's description explains the format.
  const rules = (field['x-kubernetes-validations'] ?? [])
    .filter((rule) => !isPatternRule(rule))
    .map(({ message }) => `Possible error: "${message}".`);
  return [field.description ?? '', ...(isElement(field) ? [] : rules)].join(' ');
}

function buildConnectionSection(): string {
  const rows = Object.entries(connectionKeys).map(([key, meaning]) => [`\`${key}\``, meaning]);
  return `## Connection\n\nA Secret of type \`${connectionSecretType}\` in the namespace of the objects that name it.\n\n${buildTable(['Key', 'Meaning'], rows)}`;
}
