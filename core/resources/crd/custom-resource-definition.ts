// Builds the CustomResourceDefinition of each of Arpeggio's kinds from its zod schemas. `scripts/generate.ts` writes
// the result to `crds/`.
import { apiGroup, apiVersionName, resourceNames, type ResourceKind } from '../api-group.ts';
import { cronWorkflowNameRule, cronWorkflowSpecSchema } from '../schedules/cron-workflow.ts';
import { cronWorkflowStatusSchema } from '../schedules/cron-workflow-status.ts';
import { taskQueueSpecSchema, taskQueueStatusSchema } from '../task-queue/task-queue.ts';
import { parameterFields } from '../templates/parameter-fields.ts';
import { workflowTemplateStatusSchema, perRunKeys, parametersSchema } from '../templates/workflow-template.ts';
import { workerPoolNameRule, workerPoolSpecSchema, workerPoolStatusSchema } from '../worker-pool/worker-pool.ts';
import { workloadNameRule } from '../worker-pool/workload-ref.ts';
import { elementRules } from '../workflow/element-rules.ts';
import { workflowStatusSchema } from '../workflow/workflow-status.ts';
import { deduplicateDescriptions, firstSentence } from './deduplicate-descriptions.ts';
import { mapProperties, toOpenApiSchema, type OpenApiSchema, type ValidationRule } from './open-api-schema.ts';
import { printerColumns, type PrinterColumn } from './printer-columns.ts';
import { withPatternMessages } from './pattern-messages.ts';
import { buildWorkflowSpecSchema, withWorkflowFields } from './workflow-schema.ts';

/**
 * Maps the path at which each field is usually written to the path that has its full description. The size limit of the
 * CRD allows only a few more.
 */
const fullDescriptionPaths: Readonly<Record<string, string>> = {
  'chain.map.batch': 'map.batch',
  'chain.map.cache': 'cache',
  'chain.map.maxFailures': 'map.maxFailures',
  'chain.map.maxParallel': 'map.maxParallel',
  'chain.chord.maxFailures': 'chord.maxFailures',
  'chain.group.dependsOn': 'chain.dependsOn',
  'chord.header.dependsOn': 'chain.dependsOn',
  'map.each.map': 'map',
};

/** The objects of a typical pipeline. Each has a pointer to the full descriptions, so its fields need none. */
const summarisedPaths = ['chain.retry', 'chain.cache', 'chain.map', 'chain.chord', 'chain.group'];

const description =
  'The spec of a Workflow, and its parameters. Each run replaces the placeholder {$parameter: name} with the ' +
  'value of that parameter. A placeholder is allowed inside `args`, `kwargs` and `map.over`, and as the value ' +
  'of options such as `queue`, `timeLimit` and `maxParallel`. These fields have no type in the schema, so that ' +
  'they accept it. The API server validates only the first two levels of nested elements. The operator ' +
  "validates the rest, and reports mistakes in the template's Ready condition.";

/** A CustomResourceDefinition, with types for the fields that we read. */
export interface CustomResourceDefinition {
  readonly apiVersion: 'apiextensions.k8s.io/v1';
  readonly kind: 'CustomResourceDefinition';
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly group: string;
    readonly names: Readonly<Record<string, unknown>>;
    readonly scope: 'Namespaced';
    readonly versions: readonly [CustomResourceVersion];
  };
}

export interface CustomResourceVersion {
  readonly name: string;
  readonly served: boolean;
  readonly storage: boolean;
  readonly additionalPrinterColumns: readonly PrinterColumn[];
  readonly selectableFields?: readonly { readonly jsonPath: string }[];
  readonly subresources: Readonly<Record<string, unknown>>;
  readonly schema: { readonly openAPIV3Schema: OpenApiSchema };
}

interface KindDefinition {
  readonly description: string;
  readonly spec: () => OpenApiSchema;
  readonly status: () => OpenApiSchema;
  readonly rules?: readonly ValidationRule[];
  readonly scale?: Readonly<Record<string, string>>;
  readonly selectableFields?: readonly string[];
  /** Whether the spec contains the same fields many times. The CRD then describes each of them in full only once. */
  readonly repeatsFields?: true;
}

const kindDefinitions: Readonly<Record<ResourceKind, KindDefinition>> = {
  TaskQueue: {
    description:
      'A TaskQueue is a queue of Celery tasks. It defines which broker holds the queue and which tasks are ' +
      'routed to it.',
    // Every field has a default, so a TaskQueue needs nothing but a name.
    spec: () => ({ ...withPatternMessages(toOpenApiSchema(taskQueueSpecSchema)), default: {} }),
    status: () => toOpenApiSchema(taskQueueStatusSchema),
  },
  WorkerPool: {
    description:
      'A WorkerPool runs identical worker pods for one or more TaskQueues. It selects their nodes, and can ' +
      'scale them with the load.',
    spec: () => withPatternMessages(toOpenApiSchema(workerPoolSpecSchema)),
    status: () => toOpenApiSchema(workerPoolStatusSchema),
    rules: [workerPoolNameRule, workloadNameRule],
    scale: {
      specReplicasPath: '.spec.replicas',
      statusReplicasPath: '.status.replicas',
      labelSelectorPath: '.status.selector',
    },
  },
  Workflow: {
    description: 'A Workflow is one run of a Celery canvas: tasks in chains, groups and chords, which can be nested.',
    spec: buildWorkflowSpecSchema,
    status: () => ({
      ...toOpenApiSchema(workflowStatusSchema),
      // Only the operator writes the status. Tracking a manager for each field would cost the API server a tenth of
      // each write.
      'x-kubernetes-map-type': 'atomic',
    }),
    selectableFields: ['.status.state'],
    repeatsFields: true,
  },
  WorkflowTemplate: {
    description:
      'A WorkflowTemplate is the spec of a Workflow with typed parameters. Each run supplies its own values.',
    spec: buildTemplateSpecSchema,
    status: () => toOpenApiSchema(workflowTemplateStatusSchema),
    repeatsFields: true,
  },
  CronWorkflow: {
    description: 'A CronWorkflow starts Workflows periodically, on a cron schedule or at a fixed interval.',
    spec: () => withWorkflowFields(withPatternMessages(toOpenApiSchema(cronWorkflowSpecSchema))),
    status: () => toOpenApiSchema(cronWorkflowStatusSchema),
    rules: [cronWorkflowNameRule],
  },
};

/** Builds the CRD of one kind, as it is sent to the API server. */
export function buildCustomResourceDefinition(kind: ResourceKind): CustomResourceDefinition {
  const { plural, singular, shortName } = resourceNames[kind];
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${apiGroup}` },
    spec: {
      group: apiGroup,
      names: { kind, listKind: `${kind}List`, plural, singular, shortNames: [shortName], categories: ['arpeggio'] },
      scope: 'Namespaced',
      versions: [buildVersion(kind)],
    },
  };
}

function buildVersion(kind: ResourceKind): CustomResourceVersion {
  const { scale, selectableFields } = kindDefinitions[kind];
  return {
    name: apiVersionName,
    served: true,
    storage: true,
    additionalPrinterColumns: printerColumns[kind],
    ...(selectableFields === undefined ? {} : { selectableFields: selectableFields.map((jsonPath) => ({ jsonPath })) }),
    subresources: { status: {}, ...(scale === undefined ? {} : { scale }) },
    schema: { openAPIV3Schema: buildServedSchema(kind) },
  };
}

function buildServedSchema(kind: ResourceKind): OpenApiSchema {
  const schema = buildObjectSchema(kind);
  if (kindDefinitions[kind].repeatsFields === undefined) return schema;
  const path = `${resourceNames[kind].singular}.spec`;
  return mapProperties(schema, (field, key) =>
    key === 'spec'
      ? withFieldSummaries(withRestoredDescriptions(deduplicateDescriptions(field, path), path), field)
      : field,
  );
}

/** The schema of one kind with every description in full. */
export function buildObjectSchema(kind: ResourceKind): OpenApiSchema {
  const { description, spec, status, rules, scale } = kindDefinitions[kind];
  return {
    type: 'object',
    description,
    required: ['spec'],
    ...(rules === undefined ? {} : { 'x-kubernetes-validations': rules }),
    properties: {
      apiVersion: {
        type: 'string',
        maxLength: 253,
        description: 'The version of the schema of this object: arpeggio.dev/v1alpha1.',
      },
      kind: { type: 'string', maxLength: 63, description: `The kind of this object: ${kind}.` },
      // The API server defines metadata itself, and does not accept a schema for it.
      metadata: { type: 'object' },
      // The subresource `scale` reads `replicas` as a number, so it must not be null.
      spec: withNullableKeys(spec(), scale === undefined ? [] : ['replicas']),
      // kstatus treats an object without a status as ready. This default makes it wait for the operator.
      status: { ...status(), default: { observedGeneration: 0 } },
    },
  };
}

/**
 * Marks every optional key of a CRD schema as nullable, so that a template can leave a key empty. The API server treats
 * null as absent on create, but not in a server-side apply.
 *
 * Keys with a default are unchanged, because for them it always does. Keys of a `oneOf` are unchanged, because null
 * would count as present.
 */
function withNullableKeys(schema: OpenApiSchema, nonNullableKeys: readonly string[] = []): OpenApiSchema {
  const { properties, items, required = [], oneOf = [] } = schema;
  const excluded = new Set([...nonNullableKeys, ...required, ...oneOf.flatMap((choice) => choice.required ?? [])]);
  const makeNullable = (key: string, field: OpenApiSchema): OpenApiSchema => {
    const inner = withNullableKeys(field);
    const isUnchanged = excluded.has(key) || 'default' in field || field.enum !== undefined || field.type === undefined;
    return isUnchanged ? inner : { ...inner, nullable: true };
  };
  return {
    ...schema,
    ...(properties === undefined
      ? {}
      : {
          properties: Object.fromEntries(
            Object.entries(properties).map(([key, field]) => [key, makeNullable(key, field)]),
          ),
        }),
    ...(items === undefined ? {} : { items: withNullableKeys(items) }),
  };
}

/**
 * Nested fields lose their description when repeated descriptions are removed. This gives those that users are likely
 * to look up with `kubectl explain` the first sentence of it, and a pointer to the rest.
 */
function withRestoredDescriptions(spec: OpenApiSchema, path: string): OpenApiSchema {
  return Object.entries(fullDescriptionPaths).reduce((schema, [nestedPath, fullPath]) => {
    const field = fieldAt(spec, fullPath);
    return describedAt(
      schema,
      nestedPath.split('.'),
      `${firstSentence(field)} See kubectl explain ${path}.${fullPath}.`,
    );
  }, spec);
}

/** Gives each undescribed field of these objects the first sentence of its description in the `full` spec. */
function withFieldSummaries(spec: OpenApiSchema, full: OpenApiSchema): OpenApiSchema {
  return summarisedPaths
    .flatMap((path) => Object.keys(fieldsIn(fieldAt(spec, path))).map((name) => `${path}.${name}`))
    .filter((path) => fieldAt(spec, path).description === undefined)
    .reduce((schema, path) => describedAt(schema, path.split('.'), firstSentence(fieldAt(full, path))), spec);
}

function fieldsIn(schema: OpenApiSchema): Readonly<Record<string, OpenApiSchema>> {
  return (schema.items ?? schema).properties ?? {};
}

function fieldAt(spec: OpenApiSchema, path: string): OpenApiSchema {
  return path.split('.').reduce((each, name) => fieldsIn(each)[name] ?? {}, spec);
}

function describedAt(schema: OpenApiSchema, names: readonly string[], description: string): OpenApiSchema {
  if (names.length === 0) return { ...schema, description };
  if (schema.items !== undefined) return { ...schema, items: describedAt(schema.items, names, description) };
  return mapProperties(schema, (field, name) =>
    name === names[0] ? describedAt(field, names.slice(1), description) : field,
  );
}

/**
 * Derives the CRD schema of a WorkflowTemplate's spec from that of a Workflow. It adds `parameters`, and removes the
 * type of each field that may contain a `{$parameter: name}` placeholder.
 */
function buildTemplateSpecSchema(): OpenApiSchema {
  const spec = allowParameters({ ...buildWorkflowSpecSchema(), 'x-kubernetes-validations': elementRules });
  const fields = Object.entries(spec.properties ?? {}).filter(([key]) => !perRunKeys.includes(key));
  const parameters = withPatternMessages(toOpenApiSchema(parametersSchema));
  return { ...spec, description, properties: { parameters, ...Object.fromEntries(fields) } };
}

/**
 * Lets the fields that may be parameters hold any value. CEL cannot read such a field, so the rules that use it are
 * removed.
 */
function allowParameters(schema: OpenApiSchema): OpenApiSchema {
  const { 'x-kubernetes-validations': rules = [], items, ...rest } = schema;
  const kept = rules.filter(({ rule }) => ![...parameterFields.keys()].some((key) => rule.includes(`self.${key})`)));
  return {
    ...mapProperties(rest, (field, key) =>
      parameterFields.has(key)
        ? { description: field.description ?? '', 'x-kubernetes-preserve-unknown-fields': true }
        : allowParameters(field),
    ),
    ...(items === undefined ? {} : { items: allowParameters(items) }),
    ...(kept.length === 0 ? {} : { 'x-kubernetes-validations': kept }),
  };
}
