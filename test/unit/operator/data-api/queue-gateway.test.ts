import { expect, test } from 'vitest';
import { KubeError } from '#io/kube/kube-error.ts';
import { QueueGateway, type QueueGatewayOptions } from '#data-api/contents/queue-gateway.ts';

const queue = { metadata: { namespace: 'ml', name: 'mail' }, spec: { connection: 'arpeggio' } };

function gatewayWhere(readNamespace: () => string): { readonly gateway: QueueGateway; readonly warnings: string[] } {
  const warnings: string[] = [];
  const call = ({ path }: { readonly path: string }): Promise<string> =>
    new Promise((resolve) => {
      if (path === '/api/v1/namespaces/ml') resolve(readNamespace());
      else
        resolve(
          JSON.stringify(path.endsWith('/mail') ? queue : { metadata: { resourceVersion: '1' }, items: [queue] }),
        );
    });
  const log = { warn: (_fields: object, message: string) => warnings.push(message) };
  const options = { client: { call }, connections: {}, watchNamespaces: [], log };
  return { gateway: new QueueGateway(options as unknown as QueueGatewayOptions), warnings };
}

// Kubernetes deletes whatever an API shows of a namespace that is being deleted: whole queues, for example.
test.each([
  { why: 'that is there', read: () => '{"metadata":{"name":"ml"}}', isShown: true, warns: 0 },
  {
    why: 'that is being deleted',
    read: () => '{"metadata":{"name":"ml","deletionTimestamp":"2026-12-24T00:00:00Z"}}',
    isShown: false,
    warns: 0,
  },
  {
    why: 'that may not be read',
    read: () => {
      throw new KubeError('Forbidden', 'no');
    },
    isShown: false,
    warns: 2,
  },
])(
  'the data API hides the queues of a namespace that is being deleted: for a namespace $why, visibility is $isShown',
  async ({ read, isShown, warns }) => {
    const { gateway, warnings } = gatewayWhere(read);
    expect((await gateway.list('ml')).length).toBe(isShown ? 1 : 0);
    expect((await gateway.find('ml', 'mail')) !== undefined).toBe(isShown);
    expect(warnings).toHaveLength(warns);
  },
);
