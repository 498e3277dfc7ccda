import { expect, test } from 'vitest';
import { connectionVersionFor, type ConnectionVersion } from '#operator/desired/connection-version.ts';

const connection = { ref: { namespace: 'ml', name: 'arpeggio' }, version: 'a/1', dataHash: 'one' };
const first = connectionVersionFor(connection, 'key', undefined);

function deploymentWith({ connectionVersion = '', connectionDigest = '' }: ConnectionVersion) {
  const template = { metadata: { annotations: { 'arpeggio.dev/connection-version': connectionVersion } } };
  const annotations = { 'arpeggio.dev/connection-digest': connectionDigest };
  return { metadata: { name: 'cpu', annotations }, spec: { template } };
}

test.each<[string, object, string | undefined, ConnectionVersion, string]>([
  ['stays when the Secret gets a label', { version: 'a/2' }, 'key', first, 'a/1'],
  ['stays for a recreated Secret with the same data', { version: 'b/9' }, 'key', first, 'a/1'],
  ['changes with the data', { version: 'a/2', dataHash: 'two' }, 'key', first, 'a/2'],
  ['stays after an upgrade', {}, 'key', { connectionVersion: 'a/1' }, 'a/1'],
  ['changes for a write during an upgrade', { version: 'a/2' }, 'key', { connectionVersion: 'a/1' }, 'a/2'],
  ['stays if the key is lost', {}, 'other', first, 'a/1'],
  ['changes for any write if there is no key', { version: 'a/2' }, undefined, first, 'a/2'],
  ['changes if the template was rolled back to older data', {}, 'key', { ...first, connectionVersion: 'a/0' }, 'a/1'],
])(
  "workers are restarted through a pod annotation when their connection Secret's data changes: the annotation %s",
  (_case, ...[changed, key, known, version]) => {
    const { connectionVersion } = connectionVersionFor({ ...connection, ...changed }, key, deploymentWith(known));
    expect(connectionVersion).toBe(version);
  },
);

test('the hash of a connection Secret that is stored on a Deployment is keyed and differs per Secret, so that it cannot be used to guess passwords', () => {
  const digests = [
    first,
    connectionVersionFor(connection, 'other', undefined),
    connectionVersionFor({ ...connection, ref: { namespace: 'guess', name: 'arpeggio' } }, 'key', undefined),
  ].map(({ connectionDigest }) => connectionDigest);
  expect(new Set(digests).size).toBe(3);
  expect(connectionVersionFor(connection, undefined, undefined)).toEqual({ connectionVersion: 'a/1' });
});
