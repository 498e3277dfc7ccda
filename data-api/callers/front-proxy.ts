// Reads the cluster's front proxy configuration: the CA and names of the client certificate with which the API server
// calls aggregated APIs such as the data API, and the headers in which it names the user.
import type { Log } from '#core/base/log.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import type { CallerHeaders } from './caller.ts';

/** The ConfigMap in which every cluster publishes this configuration. */
const configMapName = { namespace: 'kube-system', name: 'extension-apiserver-authentication' };

/** How the API server authenticates itself, and how it names the user. */
export interface FrontProxy {
  /** The CAs that sign its client certificate, as PEM. */
  readonly ca: string;
  /** The common names that the certificate may have. Empty allows any. */
  readonly allowedNames: readonly string[];
  readonly headers: CallerHeaders;
}

interface ConfigMap extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
}

/** Undefined if the cluster has no aggregation layer. */
export async function readFrontProxy(client: KubeClient, log: Log): Promise<FrontProxy | undefined> {
  const found = await readObject<ConfigMap>(client, resources.configMaps, configMapName);
  const data = found?.data ?? {};
  const ca = data['requestheader-client-ca-file'] ?? '';
  if (ca === '') {
    log.warn(
      configMapName,
      'the API server has no front proxy CA (--requestheader-client-ca-file), so the data API cannot ' +
        'authenticate any request',
    );
    return undefined;
  }
  const list = (name: string): readonly string[] => parseList(data[`requestheader-${name}`]);
  const headers = (name: string): readonly string[] => list(name).map((each) => each.toLowerCase());
  return {
    ca,
    allowedNames: list('allowed-names'),
    headers: {
      user: headers('username-headers'),
      uid: headers('uid-headers'),
      groups: headers('group-headers'),
      extraPrefixes: headers('extra-headers-prefix'),
    },
  };
}

function parseList(text = '[]'): readonly string[] {
  const list: unknown = JSON.parse(text);
  return Array.isArray(list) ? list.filter((each) => typeof each === 'string') : [];
}
