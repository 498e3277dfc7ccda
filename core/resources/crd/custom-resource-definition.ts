// Builds the CustomResourceDefinition of each of Arpeggio's kinds from its zod schemas. `scripts/generate.ts` writes
// the result to `crds/`.
import { apiGroup, apiVersionName, resourceNames, type ResourceKind } from '../api-group.ts';
import { cronWorkflowNameRule, cronWorkflowSpecSchema } from '../schedules/cron-workflow.ts';
import { cronWorkflowStatusSchema } from '../schedules/cron-workflow-status.ts';
import { taskQueueSpecSchema, taskQueueStatusSchema } from '../task-queue/task-queue.ts';
import { workflowTemplateStatusSchema } from '../templates/workflow-template.ts';
import { workerPoolNameRule, workerPoolSpecSchema, workerPoolStatusSchema } from '../worker-pool/worker-pool.ts';
import { workloadNameRule } from '../worker-pool/workload-ref.ts';
import { workflowStatusSchema } from '../workflow/workflow-status.ts';
import { deduplicateDescriptions } from './deduplicate-descriptions.ts';
import { withFieldSummaries, withRestoredDescriptions } from './restored-descriptions.ts';
import { withNullableKeys } from './nullable-keys.ts';
import { mapProperties, toOpenApiSchema, type OpenApiSchema, type ValidationRule } from './open-api-schema.ts';
import { printerColumns, type PrinterColumn } from './printer-columns.ts';
import { buildTemplateSpecSchema } from './template-schema.ts';
import { withPatternMessages } from './pattern-messages.ts';
import { buildWorkflowSpecSchema, withWorkflowFields } from './workflow-schema.ts';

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
      // kstatus treats an object without a status as ready. This default makes it wait for the operator.
      default: { observedGeneration: 0 },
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
    status: () => ({ ...toOpenApiSchema(workflowTemplateStatusSchema), default: { observedGeneration: 0 } }),
    repeatsFields: true,
  },
  CronWorkflow: {
    description: 'A CronWorkflow starts Workflows periodically, on a cron schedule or at a fixed interval.',
    spec: () => withWorkflowFields(withPatternMessages(toOpenApiSchema(cronWorkflowSpecSchema))),
    status: () => ({ ...toOpenApiSchema(cronWorkflowStatusSchema), default: { observedGeneration: 0 } }),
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
      status: status(),
    },
  };
}
