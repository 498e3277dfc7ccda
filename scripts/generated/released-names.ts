// Collects the current public names of the product: exports, CLI options, resource fields, reasons, chart values,
// metrics and environment variables. `npm run generate` compares them with the page of released names.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { resourceKinds, type ResourceKind } from '#core/resources/api-group.ts';
import { connectionKeys } from '#core/connection/connection.ts';
import { buildCustomResourceDefinition } from '#core/resources/crd/custom-resource-definition.ts';
import { toOpenApiSchema, type OpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { backlogSchema, keyBacklogSchema } from '#core/resources/queue-contents/backlog.ts';
import { canvasRunSchema } from '#core/resources/queue-contents/canvas-run.ts';
import { deadLetterSchema } from '#core/resources/queue-contents/dead-letter.ts';
import { mapResultSchema } from '#core/resources/queue-contents/map-result.ts';
import { pastWorkflowSchema } from '#core/resources/queue-contents/past-workflow.ts';
import { poolCostSchema } from '#core/resources/queue-contents/pool-cost.ts';
import { queuedTaskSchema } from '#core/resources/queue-contents/queued-task.ts';
import { celeryJobSchema } from '#core/resources/queue-contents/celery-job.ts';
import { runningTaskSchema } from '#core/resources/queue-contents/running-task.ts';
import { taskAttemptSchema } from '#core/resources/queue-contents/task-attempt.ts';
import { taskFailureSchema } from '#core/resources/queue-contents/task-failure.ts';
import { taskLogSchema } from '#core/resources/queue-contents/task-log.ts';
import { taskResultSchema } from '#core/resources/queue-contents/task-result.ts';
import { poolTrendSchema, queueTrendSchema } from '#core/resources/queue-contents/trend.ts';
import { taskSummarySchema } from '#core/resources/queue-contents/task-summary.ts';
import { taskWorkerSchema } from '#core/resources/queue-contents/task-worker.ts';
import { runLookupSchema } from '#core/resources/queue-contents/run-lookup.ts';
import { workflowProgressSchema } from '#core/resources/queue-contents/workflow-progress.ts';
import { workflowTaskSchema } from '#core/resources/queue-contents/workflow-task.ts';
import { buildCliProgram } from '#cli/program.ts';
import { subcommands } from '#cli/kubectl/subcommands.ts';
import { ROOT } from '../command.ts';
import { exportedNames } from './exported-names.ts';
import { fieldNames } from './field-names.ts';
import { metricNames } from './metrics-page.ts';
import { reasonTables } from './reference-page.ts';

/** Every name that users' programs, files and scripts may contain, by kind of name. */
export function releasedNames(): ReadonlyMap<string, readonly string[]> {
  return new Map([
    ['Exports of the package', exportedNames()],
    ['Exports of arpeggio_celery', pythonExports()],
    ['Commands and options of the command line', optionNames()],
    ['Commands and options of kubectl arpeggio', pluginNames()],
    ...resourceKinds.map((kind) => [`Fields of ${kind}`, fieldNames(schemaOf(kind))] as const),
    ['Fields of the data API', dataApiFields()],
    ['Labels, annotations and other keys', namesIn(['core', 'operator', 'data-api'], prefixedKeyPattern)],
    ...Object.entries(reasonTables).map(([title, table]) => [`Reasons: ${title}`, Object.keys(table)] as const),
    ['Keys of a connection Secret', Object.keys(connectionKeys)],
    ['Values of the Helm chart', chartValues()],
    ['Metrics', metricNames()],
    ['Alerts', alertNames()],
    ['Attributes of spans', namesIn(['io', 'operator', 'data-api', 'worker-image'], spanAttributePattern)],
    ['Environment variables of the operator', namesIn(['operator', 'data-api'], readVariablePattern)],
    ['Environment variables of the dashboard', namesIn(['dashboard/server'], readVariablePattern)],
    ['Environment variables of the worker', namesIn(['worker-image'], readVariablePattern)],
    ['Environment variables that the operator gives to worker pods', namesIn(['operator/desired'], setVariablePattern)],
  ]);
}

function schemaOf(kind: ResourceKind): OpenApiSchema {
  const { properties = {} } = buildCustomResourceDefinition(kind).spec.versions[0].schema.openAPIV3Schema;
  const { spec = {}, status = {} } = properties;
  return { properties: { spec, status } };
}

function dataApiFields(): readonly string[] {
  const schemas = {
    Backlog: backlogSchema,
    CanvasRun: canvasRunSchema,
    CeleryJob: celeryJobSchema,
    DeadLetter: deadLetterSchema,
    KeyBacklog: keyBacklogSchema,
    MapResult: mapResultSchema,
    PastWorkflow: pastWorkflowSchema,
    PoolCost: poolCostSchema,
    PoolTrend: poolTrendSchema,
    QueueTrend: queueTrendSchema,
    QueuedTask: queuedTaskSchema,
    RunningTask: runningTaskSchema,
    TaskAttempt: taskAttemptSchema,
    TaskFailure: taskFailureSchema,
    TaskLog: taskLogSchema,
    TaskResult: taskResultSchema,
    TaskSummary: taskSummarySchema,
    TaskWorker: taskWorkerSchema,
    RunLookup: runLookupSchema,
    WorkflowProgress: workflowProgressSchema,
    WorkflowTask: workflowTaskSchema,
  };
  return Object.entries(schemas).flatMap(([kind, schema]) => fieldNames(toOpenApiSchema(schema), `${kind}: `));
}

function pythonExports(): readonly string[] {
  const text = readFileSync(join(ROOT, 'python/arpeggio_celery/__init__.py'), 'utf8');
  return /^__all__ = \[([^\]]*)\]/m.exec(text)?.[1]?.match(/\w+/g) ?? [];
}

function optionNames(): readonly string[] {
  return buildCliProgram().commands.flatMap((command) => {
    const options = command.createHelp().visibleOptions(command);
    const flags = options.flatMap(({ short, long }) => [short, long]).filter((flag) => flag !== undefined);
    return [`arpeggio ${command.name()}`, ...flags.map((flag) => `arpeggio ${command.name()} ${flag}`)];
  });
}

function pluginNames(): readonly string[] {
  return subcommands.flatMap(({ usage, options }) => {
    const command = `kubectl arpeggio ${usage.split(' ')[0] ?? ''}`;
    const flags = options.flatMap(([written]) => written.match(/(?<![\w-])--?[a-z][a-z-]*/g) ?? []);
    return [command, ...flags.map((flag) => `${command} ${flag}`)];
  });
}

function chartValues(): readonly string[] {
  const text = readFileSync(join(ROOT, 'charts/arpeggio/values.schema.json'), 'utf8');
  return fieldNames(JSON.parse(text) as OpenApiSchema);
}

function alertNames(): readonly string[] {
  const text = readFileSync(join(ROOT, 'charts/arpeggio/files/alerts.yaml'), 'utf8');
  return [...text.matchAll(/- alert: (\w+)/g)].map(([, name = '']) => name);
}

const prefixedKeyPattern = /'(arpeggio\.dev\/[a-z-]+)'/g;
/** Matches span attributes, which are written as the keys of an object. */
const spanAttributePattern = /'((?:arpeggio|celery|error|k8s|messaging)\.[a-z_.]+)':/g;
/** Matches the environment variables that a program reads, which are written in quotes. */
const readVariablePattern = /'(ARPEGGIO_[A-Z_]+)'/g;
/** Matches the environment variables that are set on pods, which are written as the keys of an object. */
const setVariablePattern = /\b(ARPEGGIO_[A-Z_]+):/g;

function namesIn(folders: readonly string[], pattern: RegExp): readonly string[] {
  const patterns = folders.map((folder) => `${folder}/**/*.ts`);
  const texts = globSync(patterns, { cwd: ROOT }).map((path) => readFileSync(join(ROOT, path), 'utf8'));
  return texts.flatMap((text) => [...text.matchAll(pattern)].map(([, name = '']) => name));
}
