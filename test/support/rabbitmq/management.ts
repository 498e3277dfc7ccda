export type ManagementMethod = 'GET' | 'PUT' | 'POST' | 'DELETE';

/** Calls the HTTP management API of a local RabbitMQ, as `guest`. Rejects on an error status. */
export async function manageRabbit(
  port: number,
  method: ManagementMethod,
  path: string,
  body?: unknown,
): Promise<unknown> {
  const response = await fetch(`http://127.0.0.1:${port}/api${path}`, {
    method,
    // RabbitMQ closes idle connections, and a busy test process may reuse one before it notices.
    headers: { connection: 'close', authorization: `Basic ${btoa('guest:guest')}`, 'content-type': 'application/json' },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path} is refused: ${response.status} ${text}`);
  return text === '' ? undefined : JSON.parse(text);
}
