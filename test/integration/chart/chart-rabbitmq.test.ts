import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseConnection } from '#core/connection/connection.ts';
import { probeAmqp } from '../../support/rabbitmq/probe-amqp.ts';
import { clientPrograms } from '../../../tools/cluster/binary.ts';
import { testedBinary } from '../../../tools/cluster/prebuilt.ts';
import { runCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';

/** The accounts of the bundled RabbitMQ, on a real one. `chart.test.ts` installs it on a real API server. */

type Secret = { readonly metadata: { readonly name: string; readonly namespace: string } } & {
  readonly stringData?: Readonly<Record<string, string>>;
};

const rabbit = rabbitFixture();
const folder = mkdtempSync(join(tmpdir(), 'arpeggio-helm-'));
const namespaces = ['chart-one', 'chart-two'];
let secrets: readonly Secret[] = [];

beforeAll(async () => {
  const helm = clientPrograms(await testedBinary('clients'), folder).helm;
  const values = `redis.enabled=true,redis.connectionNamespaces={${namespaces.join(',')}},rabbitmq.enabled=true`;
  const shown = ['--show-only', 'templates/redis.yaml', '--show-only', 'templates/rabbitmq.yaml'];
  const chart = join(REPOSITORY, 'charts', 'arpeggio');
  const manifests = loadAll(await runCommand(helm, ['template', 'arpeggio', chart, '--set', values, ...shown]));
  secrets = manifests as Secret[];
  const own = secrets.find(({ metadata, stringData }) => metadata.name === 'arpeggio-rabbitmq' && stringData);
  await rabbit.manage('POST', '/definitions', JSON.parse(own?.stringData?.['definitions.json'] ?? ''));
});
afterAll(async () => {
  rmSync(folder, { recursive: true, force: true });
  for (const each of namespaces) await rabbit.manage('DELETE', `/vhosts/${each}`);
  for (const user of ['arpeggio', ...namespaces.map((each) => `namespace-${each}`)])
    await rabbit.manage('DELETE', `/users/${user}`);
});

function connectionOf(namespace: string): Readonly<Record<string, string>> {
  const found = secrets.find(({ metadata }) => metadata.name === 'arpeggio' && metadata.namespace === namespace);
  return found?.stringData ?? {};
}

test('the chart gives each listed namespace a connection Secret with its own RabbitMQ virtual host and account', async () => {
  for (const namespace of namespaces) {
    const parsed = parseConnection(connectionOf(namespace));
    if (!parsed.ok || parsed.value.amqp === undefined) throw new Error(JSON.stringify(parsed));
    const { amqp, results, keyPrefix } = parsed.value;
    expect([amqp.host, amqp.port, amqp.vhost]).toEqual(['arpeggio-rabbitmq.default.svc', 5672, namespace]);
    expect([results.host, keyPrefix]).toEqual(['arpeggio-redis.default.svc', `${namespace}:arp:amqp:${namespace}:`]);
    const address = { ...amqp, host: rabbit.address.host, port: rabbit.address.port };
    expect(await probeAmqp({ address, name: 'test' })).toBeUndefined();
    const [other = ''] = namespaces.filter((each) => each !== namespace);
    const refusal = await probeAmqp({ address: { ...address, vhost: other }, name: 'test' });
    expect(refusal?.reason).toBe('NotPermitted');
  }
});
