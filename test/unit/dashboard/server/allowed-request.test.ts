import { describe, expect, test } from 'vitest';
import { checkAllowlist, canonicalPath, patchViolationOf } from '../../../../dashboard/server/kube/allowlist.ts';

const shop = '/apis/arpeggio.dev/v1alpha1/namespaces/shop';
const data = '/apis/data.arpeggio.dev/v1alpha1/namespaces/shop';

describe('the dashboard server normalizes the path of a request, or rejects an unsafe path', () => {
  test.each([
    [`${data}/taskresults/order%3A42`, `${data}/taskresults/order%3A42`],
    [`${data}/taskresults/order:42`, `${data}/taskresults/order%3A42`],
    [`${data}/taskresults/ann%40shop`, `${data}/taskresults/ann%40shop`],
    [`${shop}/workflows/a%2Fstatus`, undefined],
    [`${shop}/workflows/%2e%2e/secrets`, undefined],
    [`${shop}//workflows`, undefined],
    [`${shop}/workflows/%`, undefined],
    [`${shop}/workflows/a%5Cb`, undefined],
    [`${shop}/workflows/a%00`, undefined],
  ])('the path %s is normalized to %s (undefined if it is rejected)', (path, plain) => {
    expect(canonicalPath(path)).toBe(plain);
  });
});

describe('the allowlist of the dashboard server', () => {
  test.each<[request: string, isAllowed: boolean]>([
    [`GET ${data}/workflowtasks/x`, true],
    [`GET ${data}/deadletters?limit=5&continue=x&labelSelector=a`, true],
    [`GET ${data}/deadletters?watch=true`, false],
    [`GET /api/v1/namespaces/shop/pods/a/log?follow=true&container=worker`, true],
    [`GET /api/v1/namespaces/shop/pods/a/log?insecureSkipTLSVerifyBackend=true`, false],
    [`GET /api/v1/namespaces/shop/pods/a`, false],
    [`GET /api/v1/namespaces/shop/pods/a/proxy/log`, false],
    [`PATCH ${shop}/workflows/a/status`, false],
    [`PATCH ${shop}/workflows`, false],
    [`PATCH ${shop}/cronworkflows/a`, true],
    [`PATCH ${shop}/cronworkflows/a/status`, false],
    [`DELETE ${shop}/cronworkflows/a`, false],
    [`PUT ${shop}/workflows/a`, false],
    [`POST ${shop}/taskqueues`, false],
    ['POST /apis/data.arpeggio.dev/v1alpha1/namespaces/shop/signals', true],
    ['POST /apis/data.arpeggio.dev/v1alpha1/namespaces/shop/deadletters', false],
    [`GET /apis/arpeggioXdev/v1alpha1/namespaces/shop/workflows`, false],
    ['GET /apis/coordination.k8s.io/v1/namespaces/shop/leases?fieldSelector=a', true],
    ['PATCH /apis/coordination.k8s.io/v1/namespaces/shop/leases/a', false],
    ['GET /version', false],
  ])('permits only the Kubernetes API requests that the dashboard needs (%s is allowed: %s)', (request, isAllowed) => {
    const [method = '', address = ''] = request.split(' ');
    const { pathname, searchParams } = new URL(address, 'http://dashboard');
    expect(checkAllowlist({ method, path: pathname, query: searchParams }).isAllowed).toBe(isAllowed);
  });
});

describe('a PATCH request through the dashboard server', () => {
  test.each([
    ['{"spec":{"paused":true}}', undefined],
    ['{"metadata":{"uid":"u","resourceVersion":"1"},"spec":{}}', undefined],
    ['{"metadata":{"finalizers":null}}', 'metadata.finalizers'],
    ['{"metadata":null}', 'metadata.*'],
    ['{"status":{}}', 'status'],
    ['[{"op":"remove","path":"/metadata/labels"}]', 'not a JSON merge patch'],
    ['{', 'not a JSON merge patch'],
  ])('may change only the spec of an object: %s', (body, refused) => {
    const why = patchViolationOf('PATCH', `${shop}/taskqueues/mail`, body);
    if (refused === undefined) expect(why).toBeUndefined();
    else expect(why).toContain(refused);
  });

  test('may set the labels of a dead letter, because labels trigger actions such as sending it again', () => {
    expect(
      patchViolationOf('PATCH', `${data}/deadletters/a`, '{"metadata":{"labels":{"send":"again"}}}'),
    ).toBeUndefined();
  });
});
