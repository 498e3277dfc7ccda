// The client's Kubernetes transport, for programs without access to the broker. It creates a sealed Workflow for each task
// or canvas, and reads results from the Workflow's status and the data API.
import { defined } from '#core/base/defined.ts';
import { objectOf as jsonObjectOf } from '#core/base/json-span.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import { parseKeepingNumbers } from '#core/base/python-json.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { readRunArguments } from '#core/runs/from-celery/options/run-arguments.ts';
import { taskQueueName } from '#core/runs/from-celery/app/task-queue-name.ts';
import { dataApiGroup, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';
import { canvasDefaults } from '#core/resources/task-queue/queue-canvases.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { markNumbers } from '#core/resources/workflow/marked-numbers.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { traceAnnotationsOf } from '#core/reports/telemetry/trace.ts';
import { hasEnded } from '#core/reports/why/runs/has-ended.ts';
import { KubeClient } from '#io/kube/client.ts';
import { createSignal } from '#io/kube/create-signal.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { loadKubeconfig } from '#io/kube/kubeconfig/load-kubeconfig.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath, objectPath, resources } from '#io/kube/resource.ts';
import { readUnsealed, sealManifest } from '#io/kube/sealed-runs.ts';
import { createObject, deleteObject, patchSpec, readObject } from '#io/kube/verbs.ts';
import { unknownOption } from '../call-options.ts';
import { hasOption } from '../canvas-node.ts';
import type { KubernetesOptions } from '../client-options.ts';
import { parseStoredResult } from '../parse-stored-result.ts';
import { SignalRefused } from '../result-errors.ts';
import type { ResultSnapshot, Sending, SignalReceipt, SignalSending, Transport } from '../transport.ts';
import { objectOf, workflowOf, type TaskQueueOf, type WorkflowObject } from '../workflow-object.ts';
import { readTask, readWorkflow } from './workflow-result.ts';

const knownOptions = ['namespace', 'kubeconfig', 'context', 'seal'];
const taskResults = { group: dataApiGroup, version: dataApiVersion, plural: 'taskresults', kind: 'TaskResult' };
const uuid = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** Throws `KubeconfigError` if the kubeconfig cannot be used. */
export function openKubernetes(options: KubernetesOptions['kubernetes']): Transport {
  const unknown = Object.keys(options).find((name) => !knownOptions.includes(name));
  if (unknown !== undefined) throw unknownOption(unknown, knownOptions);
  const { seal = true, ...cluster } = options;
  const { credentials, namespace } = loadKubeconfig(defined(cluster), { env: process.env, isDirectInPod: true });
  return new KubernetesTransport(new KubeClient(credentials), namespace, seal);
}

/** A UUID gives the same name as for a canvas that was sent through the broker. Any other id is used as the name. */
function workflowName(id: string): string {
  return uuid.test(id) ? `canvas-${id}` : id;
}

function explainUnsealed(error: unknown): never {
  if (!isKubeError(error, 'Forbidden') && !isKubeError(error, 'NotFound')) throw error;
  throw new Error(
    `nothing was sent, because the arguments could not be sealed (${error.message}); enable the data API and allow ` +
      'this account to create sealrequests, or set kubernetes.seal to false, which shows them to the role view',
    { cause: error },
  );
}

/** Sends and reads through the Kubernetes API. */
class KubernetesTransport implements Transport {
  readonly #client: KubeClient;
  readonly #namespace: string;
  readonly #seals: boolean;

  constructor(client: KubeClient, namespace: string, seals: boolean) {
    this.#client = client;
    this.#namespace = namespace;
    this.#seals = seals;
  }

  async send(sending: Sending): Promise<void> {
    const object = await this.#objectOf(sending);
    const annotations = { ...object.metadata.annotations, ...traceAnnotationsOf((name) => sending.trace?.[name]) };
    const plain = { ...object, metadata: { ...object.metadata, annotations } };
    const manifest = this.#seals
      ? await sealManifest(this.#client, this.#namespace, plain).catch(explainUnsealed)
      : plain;
    await createObject(this.#client, resources.workflows, manifest, 'Strict');
  }

  async signal({ run, name, value, fields }: SignalSending): Promise<SignalReceipt> {
    const all = new Map([
      ...fields,
      ['workflow', stringifyJson(run)],
      ['signal', stringifyJson(name)],
      ['value', value],
    ]);
    const reply = await createSignal(this.#client, this.#namespace, jsonObjectOf(all));
    if (!reply.ok) throw new SignalRefused(reply.error);
    return reply.value;
  }

  async read(id: string): Promise<ResultSnapshot> {
    if (decodeTaskId(id) !== undefined) {
      const stored = await this.#readTaskResult(id);
      return stored === undefined ? parseStoredResult(undefined) : readTask(stored);
    }
    const workflow = await this.#workflow(id);
    if (workflow === undefined) return { ...parseStoredResult(undefined), unavailable: this.#notFoundMessage(id) };
    return readWorkflow(await this.#withResult(workflow), (taskId) =>
      this.#readTaskResult(taskId).catch((error: unknown) => {
        // Status is enough for a running Workflow and for a small result. For a large result, a transient error is
        // rethrown so that the read is retried.
        const { status = {} } = workflow;
        const isNeeded = status.state === 'Succeeded' && !('result' in status);
        if (!isKubeError(error) || (error.retryable && isNeeded)) throw error;
        return undefined;
      }),
    );
  }

  listen(): () => void {
    return () => undefined;
  }

  async revoke(id: string): Promise<void> {
    const workflow = await this.#wholeWorkflow(id, 'revoked');
    if (workflow === undefined) throw new Error(this.#notFoundMessage(id));
    if (!hasEnded(workflow)) await patchSpec(this.#client, resources.workflows, workflow, { cancel: true });
  }

  /** Deletes the Workflow only if it has ended, because deleting a running one would cancel it. */
  async forget(id: string): Promise<void> {
    const workflow = await this.#wholeWorkflow(id, 'forgotten');
    if (workflow === undefined || !hasEnded(workflow)) return;
    await deleteObject(this.#client, resources.workflows, { namespace: this.#namespace, name: workflowName(id) });
  }

  /**
   * The client needs no permission to list, so this gets a name that does not exist, which proves the permission to
   * get.
   */
  async check(): Promise<void> {
    await this.#workflow('arpeggio-client-check');
  }

  close(): Promise<void> {
    return this.#client.close();
  }

  async #objectOf({ id, what, run }: Sending): Promise<WorkflowObject> {
    const identity = { name: workflowName(id), namespace: this.#namespace };
    if ('template' in what) {
      const template = { name: what.template, parameters: markNumbers(parseKeepingNumbers(what.parameters)) };
      const { title, ...settings } = run;
      return objectOf({ ...identity, title }, { ...readRunArguments(settings), template });
    }
    if (hasOption(what, 'taskId'))
      throw new TypeError(
        'a step has a taskId, which is not supported when sending through the Kubernetes API; remove it, or send ' +
          'through the broker',
      );
    const options = { ttlAfterFinished: canvasDefaults.ttlAfterFinished, ...run, ...identity };
    const namesQueues = hasOption(what, 'queue') || hasOption(what, 'retry', (retry) => retry.escalateTo !== undefined);
    return workflowOf(what, options, namesQueues ? await this.#taskQueues() : undefined);
  }

  #workflow(id: string): Promise<(Workflow & KubeObject) | undefined> {
    return readObject(this.#client, resources.workflows, { namespace: this.#namespace, name: workflowName(id) });
  }

  /** Opens a sealed result, which outlasts the stored one. Without the permission, only the stored one can be read. */
  async #withResult(workflow: Workflow): Promise<Workflow> {
    if (workflow.status?.sealedResult === undefined) return workflow;
    return readUnsealed(this.#client, workflow).catch((error: unknown) => {
      if (!isKubeError(error) || error.retryable) throw error;
      return workflow;
    });
  }

  #wholeWorkflow(id: string, done: string): Promise<(Workflow & KubeObject) | undefined> {
    if (decodeTaskId(id) === undefined) return this.#workflow(id);
    throw new Error(
      `${id} is one task of a Workflow, but through the Kubernetes API only a whole canvas can be ${done}`,
    );
  }

  #notFoundMessage(id: string): string {
    return `there is no Workflow ${workflowName(id)} in the namespace ${this.#namespace}`;
  }

  async #readTaskResult(id: string): Promise<TaskResultFields | undefined> {
    try {
      const path = objectPath(taskResults, { namespace: this.#namespace, name: id });
      return JSON.parse(await this.#client.call({ method: 'GET', path })) as TaskResultFields;
    } catch (error) {
      if (isKubeError(error, 'NotFound')) return undefined;
      throw error;
    }
  }

  /** Maps queue names to TaskQueues. The option `queue` is a name in the broker, while a Workflow names TaskQueues. */
  async #taskQueues(): Promise<TaskQueueOf> {
    const path = collectionPath(resources.taskQueues, this.#namespace);
    const { items } = JSON.parse(await this.#client.call({ method: 'GET', path })) as { items: readonly TaskQueue[] };
    return (queue) => {
      const found = items.find(({ metadata, spec }) => (spec.queueName ?? metadata.name) === queue);
      return found?.metadata.name ?? taskQueueName(queue);
    };
  }
}
