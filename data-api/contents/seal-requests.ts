// Serves the SealRequest resource of the data API. `resubmit` and the TypeScript client use it to seal a run whose
// arguments the role `view` could otherwise read. The caller then creates the Workflow with its own permissions.
import { randomInt } from 'node:crypto';
import { fieldsOf, stringOf } from '#core/base/json-fields.ts';
import { parseJson } from '#core/base/json-text.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import { sealRequestSchema } from '#core/resources/queue-contents/unsealed-workflow.ts';
import { isSealed } from '#core/resources/sealing/sealed-run.ts';
import { resolveSpec } from '#core/runs/templates/resolve-template.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { SealKeyUnavailable, type SealKeys } from '#io/sealing/seal-keys.ts';
import { sealWorkflow } from '#io/sealing/sealed-workflow.ts';
import { loadTemplatesWithinLimit } from '#operator/observed/whole-templates.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import type { ServedResource } from './served-resource.ts';

type SealRequest = ApiObject<'SealRequest'> & { readonly spec: unknown };

export class SealRequests implements ServedResource<SealRequest> {
  readonly kind = 'SealRequest';
  readonly plural = 'sealrequests';
  readonly singular = 'sealrequest';
  readonly shortNames = [];
  readonly verbs = ['create'] as const;
  /** The Workflow runs only with exactly the spec of the response. */
  readonly isForPrograms = true;
  readonly schema = toOpenApiSchema(sealRequestSchema);
  readonly columns = [];
  readonly #client: KubeClient;
  readonly #sealKeys: SealKeys;

  constructor(client: KubeClient, sealKeys: SealKeys) {
    this.#client = client;
    this.#sealKeys = sealKeys;
  }

  list(): Promise<never> {
    return Promise.reject(new ApiFailure('MethodNotAllowed', 'sealrequests are not stored, and cannot be read'));
  }

  get(): Promise<never> {
    return this.list();
  }

  async create(namespace: string, body: string): Promise<SealRequest> {
    const given = fieldsOf(parseJson(body));
    const { annotations, ...identity } = fieldsOf(given['metadata']);
    const name = nameIn(identity);
    const spec = await this.#resolve(namespace, fieldsOf(given['spec']));
    const metadata = {
      name,
      namespace,
      uid: '',
      creationTimestamp: null,
      labels: {},
      annotations: fieldsOf(annotations),
    };
    const request: SealRequest = { apiVersion: dataApiGroupVersion, kind: this.kind, metadata, spec };
    try {
      return await sealWorkflow(request as never, this.#sealKeys);
    } catch (error) {
      throw error instanceof SealKeyUnavailable ? new ApiFailure('ServiceUnavailable', error.message) : error;
    }
  }

  /** The operator cannot copy templates into a sealed spec, so this does. */
  async #resolve(namespace: string, spec: Fields): Promise<Fields> {
    if (isSealed(spec)) throw new ApiFailure('Invalid', 'spec is already sealed; send that of the UnsealedWorkflow');
    const templates = await loadTemplatesWithinLimit(spec, (name) =>
      readObject<WorkflowTemplate>(this.#client, resources.workflowTemplates, { namespace, name }),
    );
    if (!templates.ok) throw new ApiFailure('Invalid', templates.error);
    const resolved = resolveSpec(spec, templates.value.lookup);
    if (!resolved.ok) throw new ApiFailure('Invalid', summariseProblems(resolved.error));
    return fieldsOf(resolved.value);
  }
}

/** A value is sealed for its name, so `generateName` is completed here, as the API server would do it. */
function nameIn(metadata: Fields): string {
  const prefix = stringOf(metadata['generateName'])?.slice(0, 58);
  const letters = 'bcdfghjklmnpqrstvwxz2456789';
  const suffix = Array.from({ length: 5 }, () => letters[randomInt(letters.length)]).join('');
  const name = stringOf(metadata['name']) ?? (prefix && prefix + suffix);
  if (!name) throw new ApiFailure('Invalid', 'metadata.name or metadata.generateName is required');
  return name;
}
