// test/cluster/installing.ts runs a real Celery client with the printed settings.
import { expect, test } from 'vitest';
import { clientSettings } from '#core/connection/client-settings.ts';
import { parseConnection } from '#core/connection/connection.ts';

function textFor(data: Record<string, string>, hasOwnResultStore = false): string {
  const parsed = parseConnection(data);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const secret = { namespace: 'demo', name: 'shop', connection: parsed.value, hasOwnResultStore };
  const text = clientSettings(secret, (args) => `kubectl ${args} --context=dev`).join('\n');
  expect(text).not.toContain('s3cret');
  return text;
}

const redis = 'redis://user:s3cret@redis.data.svc:6379/0';

test('the Celery client settings printed for a Redis in the cluster include the broker and result key prefixes, and one port-forward', () => {
  const text = textFor({ broker: redis, results: redis, keyPrefix: 'a:', resultKeyPrefix: 'b:' });
  expect(text).toContain(' broker_transport_options = {"global_keyprefix": "a:"}');
  expect(text).toContain(' result_backend_transport_options = {"global_keyprefix": "b:"}');
  expect(text).toContain('{name: CELERY_RESULT_BACKEND, valueFrom: {secretKeyRef: {name: shop, key: results}}}');
  expect(text.match(/kubectl port-forward.*/g)).toEqual([
    'kubectl port-forward -n data service/redis 16379:6379 --context=dev &',
  ]);
});

test('the Celery client settings printed for RabbitMQ have no broker key prefix, and forward separate ports for broker and results', () => {
  const text = textFor({ broker: 'amqp://user:s3cret@rabbit.data.svc/demo', results: redis, resultKeyPrefix: 'b:' });
  expect(text).not.toContain('broker_transport_options');
  expect(text).toMatch(/service\/rabbit 16379:5672.*\n.*service\/redis 16380:6379/);
  expect(text).toMatch(/BROKER_URL=.*localhost:16379.*\n.*RESULT_BACKEND=.*localhost:16380/);
});

test('the Celery client settings printed for a Redis outside the cluster, without key prefixes, contain only the URLs', () => {
  const url = 'redis://:s3cret@redis.example:6379/0';
  expect(textFor({ broker: url, results: url })).not.toMatch(/transport_options|port-forward|localhost|5\.3/);
});

test('the Celery client settings printed for a Redis with TLS suggest no port-forward, since the certificate would not match', () => {
  const url = redis.replace('redis:', 'rediss:');
  const text = textFor({ broker: url, results: url });
  expect(text).toContain('broker_use_ssl');
  expect(text).not.toContain('localhost');
});

test('the printed Celery client settings include Sentinel and priority settings among the transport options', () => {
  const url = 'sentinel://:s3cret@sentinel.data.svc:26379/0';
  const keys = { masterName: 'main', sentinelPassword: 's3cret', prioritySeparator: ':', prioritySteps: '0,5' };
  const text = textFor({ broker: url, results: url, ...keys });
  expect(text).toContain('broker_transport_options = {"master_name": "main", "sep": ":", "priority_steps": [0,5]}');
  expect(text).toContain('result_backend_transport_options = {"master_name": "main"}');
  expect(text).toContain('sentinel_kwargs');
  expect(text).not.toContain('port-forward');
});

test('the Celery client settings printed for an app with its own result backend cover only the broker', () => {
  const results = 'rediss://:s3cret@results.data.svc:6379/0';
  const text = textFor({ broker: redis, results, keyPrefix: 'a:', resultKeyPrefix: 'b:' }, true);
  expect(text).toContain('broker_transport_options = {"global_keyprefix": "a:"}');
  expect(text.match(/CELERY_BROKER_URL/g)).toHaveLength(2);
  expect(text).not.toMatch(/result_backend|5\.3|TLS/i);
  expect(textFor({ broker: results, results }, true)).toContain('also set broker_use_ssl, with');
});
