// Registers the data API with the Kubernetes API server by creating its APIService object, and keeps the CA bundle in
// it up to date.
import { dataApiGroup, dataApiRegistration, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { Log } from '#core/base/log.ts';
import { unreachableSince, type ApiService } from '#io/kube/api-service.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { apiVersionOf, collectionPath, resources } from '#io/kube/resource.ts';
import { readClusterObject } from '#io/kube/verbs.ts';

export interface RegistrationOptions {
  readonly client: KubeClient;
  readonly log: Log;
  readonly service: { readonly namespace: string; readonly name: string };
  /** The port of this pod. */
  readonly port: number;
  /** The chart's ClusterRole that owns the APIService, so that both are deleted together. */
  readonly owner: string;
}

/** The backoff before the APIService is created again after the operator has removed it. It doubles each time. */
const [INITIAL_BACKOFF_MS, MAX_BACKOFF_MS] = [30_000, 3_600_000];

/**
 * Makes the API server proxy requests for our group to this server. The chart cannot do that: an APIService whose
 * server is unavailable delays the deletion of every namespace, so it must be created after the server and removed
 * before it. The operator removes it when the API server cannot reach this server
 * (`operator/maintenance/unreachable-data-api.ts`).
 */
export class ApiServiceRegistration {
  readonly #options: RegistrationOptions;
  #isRegistered = false;
  #backoffMs = INITIAL_BACKOFF_MS;
  #notBeforeMs = 0;

  constructor(options: RegistrationOptions) {
    this.#options = options;
  }

  /** Creates or updates the APIService with these CAs, unless it is up to date. */
  async ensure(authorities: string): Promise<void> {
    const { client, log, port } = this.#options;
    const found = await readClusterObject<ApiService>(client, resources.apiServices, dataApiRegistration);
    const caBundle = Buffer.from(authorities).toString('base64');
    if (found !== undefined && unreachableSince(found) === undefined) this.#backoffMs = INITIAL_BACKOFF_MS;
    if (found?.spec?.caBundle === caBundle) return void (this.#isRegistered = true);
    if (found === undefined && this.#isRegistered) {
      this.#isRegistered = false;
      this.#notBeforeMs = Date.now() + this.#backoffMs;
      const why =
        `check that the API server can connect to the pods of the data API on port ${port}; see dataApi.port and ` +
        'dataApi.hostNetwork of the chart';
      log.warn({ againInSeconds: this.#backoffMs / 1000 }, `the APIService of the data API was removed: ${why}`);
      this.#backoffMs = Math.min(this.#backoffMs * 2, MAX_BACKOFF_MS);
    }
    if (found === undefined && Date.now() < this.#notBeforeMs) return;
    await this.#write(caBundle);
    this.#isRegistered = true;
  }

  async #write(caBundle: string): Promise<void> {
    const { client, service, owner } = this.#options;
    const role = await readClusterObject(client, resources.clusterRoles, owner);
    const apiVersion = apiVersionOf(resources.clusterRoles);
    const ownerReferences = [{ apiVersion, kind: 'ClusterRole', name: owner, uid: role?.metadata.uid }];
    const body = {
      apiVersion: apiVersionOf(resources.apiServices),
      kind: resources.apiServices.kind,
      metadata: { name: dataApiRegistration, ...(role === undefined ? {} : { ownerReferences }) },
      spec: {
        group: dataApiGroup,
        version: dataApiVersion,
        caBundle,
        // Low priorities, so that another API with the same resource names takes precedence.
        groupPriorityMinimum: 100,
        versionPriority: 10,
        service: { ...service, port: 443 },
      },
    };
    await client.call({
      method: 'PATCH',
      path: `${collectionPath(resources.apiServices)}/${dataApiRegistration}`,
      query: { fieldManager: 'arpeggio', force: true },
      contentType: 'application/apply-patch+yaml',
      body: JSON.stringify(body),
    });
  }
}
