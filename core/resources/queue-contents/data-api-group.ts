/**
 * The API group of the data API, an aggregated API server that shows the contents of queues to kubectl. Its objects are
 * not stored in Kubernetes: it reads them from Redis.
 */
export const dataApiGroup = 'data.arpeggio.dev';
export const dataApiVersion = 'v1alpha1';
export const dataApiGroupVersion = `${dataApiGroup}/${dataApiVersion}` as const;

/** The name of the APIService that makes the API server forward requests for this group. */
export const dataApiRegistration = `${dataApiVersion}.${dataApiGroup}` as const;
