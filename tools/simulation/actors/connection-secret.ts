// Creates, updates and deletes the connection Secret of a simulated cluster. The Secret tells the operator which Redis
// is the broker and which has the results.
import { connectionSecretType } from '#core/connection/connection.ts';
import { collectionPath, objectPath, resources } from '#io/kube/resource.ts';
import type { FakeApiServer } from '../servers/fake-api-server.ts';

/** The namespace and name of the connection Secret. */
export const secretName = { namespace: 'team', name: 'arpeggio' } as const;

/** The Redis hosts to which the Secret may point. */
export const secretHosts: readonly string[] = ['redis', 'broker'];

/**
 * Creates the Secret and its namespace. With `isElsewhere`, the broker and the results are in different Redis servers.
 */
export function createSecret(api: FakeApiServer, isElsewhere: boolean): void {
  const metadata = { name: secretName.namespace };
  api.handle({ method: 'POST', path: collectionPath(resources.namespaces), body: JSON.stringify({ metadata }) });
  const text = (url: string): string => Buffer.from(url).toString('base64');
  const broker = text(`redis://${isElsewhere ? 'broker' : 'redis'}:6379/0`);
  const data = { broker, results: text('redis://redis:6379/0') };
  const body = JSON.stringify({ metadata: { name: secretName.name }, type: connectionSecretType, data });
  api.handle({ method: 'POST', path: collectionPath(resources.secrets, secretName.namespace), body });
}

/** Changes a label, so that the Secret gets a new resource version with the same data. */
export function touchSecret(api: FakeApiServer, nowMs: number): void {
  const body = JSON.stringify({ metadata: { labels: { touched: `at-${Math.floor(nowMs)}` } } });
  const path = objectPath(resources.secrets, secretName);
  api.handle({ method: 'PATCH', path, body, contentType: 'application/merge-patch+json' });
}

export function deleteSecret(api: FakeApiServer): void {
  api.handle({ method: 'DELETE', path: objectPath(resources.secrets, secretName) });
}
