// Manages the TLS certificate that the data API presents to the Kubernetes API server. It is stored in a Secret that
// all pods share, and is renewed after two thirds of its lifetime.
import { X509Certificate } from 'node:crypto';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject, ObjectName } from '#io/kube/object.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { makeCertificate } from './make-certificate.ts';

/** The serving certificate and its key. All fields are PEM. */
export interface ServingCertificate {
  readonly certificate: string;
  readonly key: string;
  /** The CAs that signed this certificate and the previous one, which another pod may still present. */
  readonly authorities: string;
}

export interface ServingCertificateOptions {
  readonly client: KubeClient;
  /** The Secret, which the chart creates empty. */
  readonly secret: ObjectName;
  readonly host: string;
  /** How long a certificate is valid. It is renewed after two thirds of that. */
  readonly lifeMs: number;
}

interface Secret extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
}

/**
 * Returns the certificate in the Secret, and renews it first if that is due. If two pods renew it at the same time, the
 * first write wins and the other pod adopts it.
 */
export async function currentCertificate(options: ServingCertificateOptions): Promise<ServingCertificate> {
  const { client, secret: name, host, lifeMs } = options;
  const secret = await readObject<Secret>(client, resources.secrets, name);
  if (secret === undefined) {
    throw new Error(
      `there is no Secret ${name.name} in namespace ${name.namespace} for the TLS certificate of the data API; ` +
        'the Helm chart normally creates it as an empty Secret',
    );
  }
  const stored = certificateIn(secret);
  if (stored !== undefined && isFresh(stored, options)) return stored;
  const { authority, ...made } = await makeCertificate(host, lifeMs);
  const [before = ''] = stored?.authorities.match(/-----BEGIN[^]+?END CERTIFICATE-----\n?/) ?? [];
  const renewed = { ...made, authorities: `${authority.trim()}\n${before}` };
  try {
    await write(client, secret, renewed);
    return renewed;
  } catch (error) {
    if (!isKubeError(error, 'Conflict')) throw error;
    return currentCertificate(options);
  }
}

/** Fails with `Conflict` if somebody else has written the Secret since it was read. */
async function write(client: KubeClient, { metadata }: Secret, made: ServingCertificate): Promise<void> {
  const { name, namespace = '', resourceVersion } = metadata;
  const data = { 'tls.crt': made.certificate, 'tls.key': made.key, 'ca.crt': made.authorities };
  const encoded = Object.fromEntries(
    Object.entries(data).map(([key, text]) => [key, Buffer.from(text).toString('base64')]),
  );
  await client.call({
    method: 'PATCH',
    path: objectPath(resources.secrets, { namespace, name }),
    contentType: 'application/merge-patch+json',
    body: JSON.stringify({ metadata: { resourceVersion }, data: encoded }),
  });
}

function certificateIn({ data = {} }: Secret): ServingCertificate | undefined {
  const [certificate = '', key = '', authorities = ''] = ['tls.crt', 'tls.key', 'ca.crt'].map((name) =>
    Buffer.from(data[name] ?? '', 'base64').toString(),
  );
  return certificate === '' || key === '' || authorities === '' ? undefined : { certificate, key, authorities };
}

function isFresh({ certificate }: ServingCertificate, { host, lifeMs }: ServingCertificateOptions): boolean {
  try {
    const read = new X509Certificate(certificate);
    return read.checkHost(host) !== undefined && Date.parse(read.validTo) - Date.now() > lifeMs / 3;
  } catch {
    return false;
  }
}
