// The Kubernetes discovery documents of the data API, from which kubectl and controllers learn its group, resources,
// short names and verbs.
import { dataApiGroup, dataApiGroupVersion, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { ServedResource } from '../contents/served-resource.ts';

/** Builds the `APIResourceList`. */
export function resourceList(served: readonly ServedResource[]): object {
  return {
    kind: 'APIResourceList',
    apiVersion: 'v1',
    groupVersion: dataApiGroupVersion,
    resources: served.map(({ plural, singular, kind, shortNames, verbs }) => {
      return { name: plural, singularName: singular, namespaced: true, kind, shortNames, verbs };
    }),
  };
}

export function apiGroup(): object {
  const version = { groupVersion: dataApiGroupVersion, version: dataApiVersion };
  return { kind: 'APIGroup', apiVersion: 'v1', name: dataApiGroup, versions: [version], preferredVersion: version };
}
