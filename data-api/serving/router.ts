// Routes the requests of the data API. Discovery and OpenAPI documents are served directly, and requests for objects go
// to their resource after the caller's RBAC rights have been checked.
import { dataApiGroup, dataApiGroupVersion, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { redactForCaller, requireAccess, requirePodLogs } from '../callers/access.ts';
import type { ServedResource } from '../contents/served-resource.ts';
import { handleResourceRequest } from './resource-handler.ts';
import { ApiFailure } from './api-failure.ts';
import { targetOf } from './api-path.ts';
import { openApiDocument, openApiIndex, openApiPath, openApiV2 } from './open-api.ts';
import type { ApiResponse, ApiRequest } from './respond.ts';

/** Returns the handler for all authenticated requests. */
export function routerFor(
  client: KubeClient,
  served: readonly ServedResource[],
): (request: ApiRequest) => Promise<ApiResponse> {
  const descriptions: Readonly<Record<string, object>> = {
    [`/apis/${dataApiGroup}`]: apiGroup(),
    [`/apis/${dataApiGroupVersion}`]: resourceList(served),
    '/openapi/v2': openApiV2,
    '/openapi/v3': openApiIndex(),
    [openApiPath]: openApiDocument(served),
  };
  return async (request) => {
    const { method, url, caller } = request;
    const description = method === 'GET' ? descriptions[url.pathname] : undefined;
    if (description !== undefined) return { body: description };
    const target = targetOf(method, url);
    const resource = served.find(({ plural }) => plural === target?.resource);
    if (target === undefined || resource === undefined) {
      throw new ApiFailure('NotFound', 'the server could not find the requested resource');
    }
    await requireAccess(client, caller, target);
    if (resource.showsPodLogs === true) await requirePodLogs(client, caller, target);
    return handleResourceRequest(request, target, resource, (items) =>
      redactForCaller(client, caller, resource, items),
    );
  };
}

/** Builds the `APIResourceList`, from which kubectl and controllers learn the resources, short names and verbs. */
function resourceList(served: readonly ServedResource[]): object {
  return {
    kind: 'APIResourceList',
    apiVersion: 'v1',
    groupVersion: dataApiGroupVersion,
    resources: served.map(({ plural, singular, kind, shortNames, verbs }) => {
      return { name: plural, singularName: singular, namespaced: true, kind, shortNames, verbs };
    }),
  };
}

function apiGroup(): object {
  const version = { groupVersion: dataApiGroupVersion, version: dataApiVersion };
  return { kind: 'APIGroup', apiVersion: 'v1', name: dataApiGroup, versions: [version], preferredVersion: version };
}
