// Serves the UnsealedWorkflow resource of the data API (`kubectl get unsealedworkflow NAME`): the arguments, headers
// and result of a run that an app sent, which its Workflow holds only in sealed form.
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import { unsealedWorkflowSchema } from '#core/resources/queue-contents/unsealed-workflow.ts';
import { splitResult } from '#core/resources/sealing/redact.ts';
import type { SealKeys } from '#io/sealing/seal-keys.ts';
import { openWorkflow } from '#io/sealing/sealed-workflow.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import type { QueueGateway } from './queue-gateway.ts';
import type { RunGateway } from './run-gateway.ts';
import type { ObjectRef, ServedResource } from './served-resource.ts';

type UnsealedWorkflow = ApiObject<'UnsealedWorkflow'> & { readonly spec: unknown; readonly status: object };

interface Sources {
  readonly gateway: Pick<QueueGateway, 'mayShow'>;
  readonly runs: Pick<RunGateway, 'findExisting'>;
  readonly sealKeys: SealKeys;
}

export class UnsealedWorkflows implements ServedResource<UnsealedWorkflow> {
  readonly kind = 'UnsealedWorkflow';
  readonly plural = 'unsealedworkflows';
  readonly singular = 'unsealedworkflow';
  readonly shortNames = [];
  readonly verbs = ['get'] as const;
  /** `resubmit` and `pull` need the exact arguments. */
  readonly isForPrograms = true;
  readonly schema = toOpenApiSchema(unsealedWorkflowSchema);
  readonly columns = [];
  readonly #sources: Sources;

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  list(): Promise<never> {
    return Promise.reject(
      new ApiFailure('MethodNotAllowed', 'unsealedworkflows cannot be listed; give the name of a run'),
    );
  }

  async get(ref: ObjectRef): Promise<UnsealedWorkflow | undefined> {
    const { gateway, runs, sealKeys } = this.#sources;
    const found = (await gateway.mayShow(ref.namespace)) ? await runs.findExisting(ref) : undefined;
    if (found === undefined) return undefined;
    const opened = await openWorkflow(found, sealKeys);
    if (!opened.ok) throw new ApiFailure('Conflict', `Workflow ${ref.name}: ${opened.error.message}`);
    const { metadata, spec, status = {} } = opened.value;
    const { uid, creationTimestamp, labels = {}, annotations } = metadata;
    const shownMetadata = { ...ref, uid, creationTimestamp, labels, annotations };
    return {
      apiVersion: dataApiGroupVersion,
      kind: this.kind,
      metadata: shownMetadata,
      spec,
      status: splitResult(status).hidden,
    };
  }
}
