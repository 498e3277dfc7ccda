// Converts a canvas of the client to a Workflow object or to YAML, for `toWorkflow`, `toYaml` and the Kubernetes
// transport.
import { defined } from '#core/base/defined.ts';
import { JsonPart } from '#core/base/json-part.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { readRunArguments } from '#core/runs/from-celery/options/run-arguments.ts';
import { translateCanvas, type Translation } from '#core/runs/from-celery/translate-canvas.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { titleAnnotationOf } from '#core/resources/workflow/run-title.ts';
import { formatYaml } from '#cli/manifest/yaml-text.ts';
import { packCanvas } from '#io/compression/packed-canvas.ts';
import { checkedRun, type FinallyOptions, type RunOptions } from './call-options.ts';
import { finallyText, signatureText, type CanvasNode } from './canvas-node.ts';

export interface WorkflowOptions extends RunOptions, FinallyOptions {
  /** Default: `canvas`. */
  readonly name?: string | undefined;
  readonly namespace?: string | undefined;
}

export interface WorkflowObject {
  readonly apiVersion: string;
  readonly kind: 'Workflow';
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly spec: Readonly<Record<string, unknown>>;
}

/** Finds the TaskQueue for the name of a queue in the broker. */
export type TaskQueueOf = (queue: string) => string | undefined;

/**
 * The API server sorts keys, drops nulls and has no NaN. So the Workflow also carries its exact canvas in
 * `celeryCanvas`, like one that was sent through the broker. Throws `TypeError` for a canvas that cannot be a Workflow.
 */
export function workflowOf(node: CanvasNode, options: WorkflowOptions, taskQueueOf?: TaskQueueOf): WorkflowObject {
  const { root, finally: last, spec } = translateToSpec(node, options, defined({ taskQueueOf }));
  const object = objectOf(options, spec);
  const packed = packCanvas({ root, finally: last, sent: { id: object.metadata.name } })?.packed;
  if (packed === undefined || packed.length + Buffer.byteLength(stringifyJson(spec)) > limits.specBytes)
    throw new TypeError(
      'the canvas is too large for a Kubernetes object; store large values elsewhere and pass references to ' +
        'them, or send the canvas through the broker',
    );
  return { ...object, spec: { ...spec, celeryCanvas: packed } };
}

/** Throws `TypeError` for a canvas that cannot be a Workflow. */
export function yamlOf(node: CanvasNode, options: WorkflowOptions): string {
  const { spec, warnings } = translateToSpec(node, options, { isForYaml: true });
  return warnings.map((warning) => `# ${plainLine(warning)}\n`).join('') + formatYaml(objectOf(options, spec));
}

export function objectOf({ name = 'canvas', namespace, title }: WorkflowOptions, spec: object): WorkflowObject {
  const annotations = title === undefined ? undefined : titleAnnotationOf(title);
  return {
    apiVersion,
    kind: 'Workflow',
    metadata: { name, ...defined({ namespace, annotations }) },
    spec: { ...spec },
  };
}

function translateToSpec(
  node: CanvasNode,
  { name: _, namespace: __, finally: ___, ...settings }: WorkflowOptions,
  context: { readonly isForYaml?: boolean; readonly taskQueueOf?: TaskQueueOf },
): Translation {
  const { title: _title, ...fields } = checkedRun(settings);
  const run = readRunArguments(fields);
  const last = finallyText(node, true);
  const result = translateCanvas(signatureText(node, true), {
    ...context,
    run,
    servesHighestFirst: true,
    finally: last === undefined ? undefined : JsonPart.of(last),
  });
  if (result.ok) return result.value;
  throw new TypeError(`the canvas cannot be converted to a Workflow: ${result.error}`);
}
