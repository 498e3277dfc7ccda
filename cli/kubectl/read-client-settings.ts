// Reads a connection Secret, and returns the text that tells an app's clients how to connect.
import { clientSettings, type ConnectionSecret } from '#core/connection/client-settings.ts';
import { parseConnection } from '#core/connection/connection.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';

interface Secret extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
}

/**
 * An unreadable Secret must not fail the command that has just succeeded, so the returned text explains the problem
 * instead.
 */
export async function readClientSettings(
  client: KubeClient,
  wanted: Omit<ConnectionSecret, 'connection'>,
  kubectl: (args: string) => string,
): Promise<readonly string[]> {
  const { namespace, name } = wanted;
  const fallbackText = (why: string): readonly string[] => [
    `Celery clients need the URLs and key prefixes of the Secret ${name} in namespace ${namespace}, ${why}: docs/operate/connections.md`,
  ];
  try {
    const secret = await readObject<Secret>(client, resources.secrets, { namespace, name });
    if (secret === undefined) return fallbackText('which does not exist');
    const data = Object.entries(secret.data ?? {}).map(
      ([key, value]) => [key, Buffer.from(value, 'base64').toString()] as const,
    );
    const parsed = parseConnection(Object.fromEntries(data));
    if (!parsed.ok) return fallbackText(`whose ${parsed.error.message}`);
    return clientSettings({ ...wanted, connection: parsed.value }, kubectl);
  } catch (error) {
    if (!isKubeError(error)) throw error;
    return fallbackText(isKubeError(error, 'Forbidden') ? 'which you may not read' : 'which could not be read');
  }
}
