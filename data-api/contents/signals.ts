// Serves the Signal resource of the data API (`kubectl arpeggio signal`): creating one gives a value to a `wait` step.
// The sender is the user whom the Kubernetes API server has authenticated, never a field of the request.
import { setTimeout as pause } from 'node:timers/promises';
import { entries } from '#core/base/json-span.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import {
  parseSignal,
  signalSchema,
  signalsResource,
  type ParsedSignal,
  type SignalFields,
  type SignalReceipt,
} from '#core/resources/queue-contents/signal.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { SignalReply } from '#core/runs/workflow/signals/accept-signal.ts';
import type { Caller } from '#io/kube/caller.ts';
import { RunStoreUnavailable } from '#io/runs/run-store.ts';
import type { SealKeys } from '#io/sealing/seal-keys.ts';
import {
  describeSignalFailure,
  isAboutToStart,
  runNamesOf,
  signalWorkflow,
} from '#operator/controllers/workflow/signal-workflow.ts';
import { ApiFailure, type FailureReason } from '../serving/api-failure.ts';
import type { QueueGateway } from './queue-gateway.ts';
import type { RunGateway } from './run-gateway.ts';
import type { ServedResource } from './served-resource.ts';

type Signal = ApiObject<'Signal'> & Pick<SignalFields, 'workflow' | 'signal'> & { readonly status: SignalReceipt };

const failureReasons: Readonly<Record<Extract<SignalReply, { ok: false }>['refusal'], FailureReason>> = {
  UnknownSignal: 'Invalid',
  Invalid: 'Invalid',
  Forbidden: 'Forbidden',
  Conflict: 'Conflict',
  TooLate: 'Conflict',
  NotStarted: 'Conflict',
};

/** How long a signal waits for the operator to begin a run that was just created. */
const START_TIMEOUT_MS = 10_000;
const START_POLL_MS = 200;

export class Signals implements ServedResource<Signal> {
  readonly kind = signalsResource.kind;
  readonly plural = signalsResource.plural;
  readonly singular = 'signal';
  readonly shortNames = [];
  readonly verbs = ['create'] as const;
  readonly schema = toOpenApiSchema(signalSchema);
  readonly columns = [];
  readonly #gateway: Pick<QueueGateway, 'mayShow' | 'connect' | 'list'>;
  readonly #runs: Pick<RunGateway, 'findExisting'>;
  readonly #sealKeys: SealKeys;

  constructor(
    gateway: Pick<QueueGateway, 'mayShow' | 'connect' | 'list'>,
    runs: Pick<RunGateway, 'findExisting'>,
    sealKeys: SealKeys,
  ) {
    this.#sealKeys = sealKeys;
    this.#gateway = gateway;
    this.#runs = runs;
  }

  list(): Promise<never> {
    return Promise.reject(new ApiFailure('MethodNotAllowed', 'signals cannot be read; see status.signals of the run'));
  }

  get(): Promise<never> {
    return this.list();
  }

  async create(namespace: string, body: string, { user, groups }: Caller): Promise<Signal> {
    const signal = signalIn(body);
    const workflow = await this.#findStarted(namespace, signal);
    const reply = await signalWorkflow(workflow, {
      signal,
      sender: { sender: user, groups, verified: true },
      sealKeys: this.#sealKeys,
      connect: (ref) => this.#gateway.connect(ref),
      taskQueues: () => this.#gateway.list(namespace),
    }).catch((error: unknown) => {
      if (!(error instanceof RunStoreUnavailable)) throw error;
      throw new ApiFailure('ServiceUnavailable', describeSignalFailure(error, workflow), { cause: error });
    });
    if (!reply.ok) throw new ApiFailure(failureReasons[reply.refusal], reply.message);
    const { name, uid } = workflow.metadata;
    return {
      apiVersion: dataApiGroupVersion,
      kind: 'Signal',
      metadata: { name, namespace, uid, creationTimestamp: null, labels: {} },
      workflow: name,
      signal: signal.signal,
      status: { outcome: reply.outcome, isEarly: reply.isEarly },
    };
  }

  async #findStarted(namespace: string, signal: ParsedSignal): Promise<Workflow> {
    const endMs = performance.now() + START_TIMEOUT_MS;
    for (const name of (await this.#gateway.mayShow(namespace)) ? runNamesOf(signal) : []) {
      let found = await this.#runs.findExisting({ namespace, name });
      while (found !== undefined && isAboutToStart(found) && performance.now() < endMs) {
        await pause(START_POLL_MS);
        found = await this.#runs.findExisting({ namespace, name });
      }
      if (found !== undefined) return found;
    }
    throw new ApiFailure('NotFound', `there is no run ${signal.workflow} in namespace ${namespace}`, {
      missing: 'NoRun',
    });
  }
}

function signalIn(body: string): ParsedSignal {
  const fields = entries(body);
  if (fields === undefined) throw new ApiFailure('BadRequest', 'the body is not a JSON object');
  for (const key of ['apiVersion', 'kind', 'metadata']) fields.delete(key);
  const parsed = parseSignal(fields);
  if (!parsed.ok) throw new ApiFailure('Invalid', parsed.error);
  return parsed.value;
}
