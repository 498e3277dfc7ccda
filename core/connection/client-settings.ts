// Builds the instructions that `npm run deploy` and `kubectl arpeggio init` print for configuring a Celery app's
// clients to reach the servers of a connection. The text never contains a password: it shows how to read the URLs from
// the Secret.
import type { Connection } from './connection.ts';

export interface ConnectionSecret {
  readonly namespace: string;
  readonly name: string;
  readonly connection: Connection;
  /** The app's pools have `keep: [ResultBackend]`, so its clients take only the broker from the Secret. */
  readonly hasOwnResultStore?: boolean;
}

/** For `kubectl port-forward`. It is not 6379, because a developer's machine often runs its own Redis. */
const firstLocalPort = 16_379;

/** Celery reads these variables itself, and they override the URLs in the app's configuration. */
const urlVariables = [
  { variable: 'CELERY_BROKER_URL', key: 'broker' },
  { variable: 'CELERY_RESULT_BACKEND', key: 'results' },
] as const;

function urlVariablesFor({ hasOwnResultStore = false }: ConnectionSecret): readonly (typeof urlVariables)[number][] {
  return urlVariables.filter(({ key }) => key === 'broker' || !hasOwnResultStore);
}

/** Returns the lines to print. `kubectl` turns arguments into a complete command line, with the user's context. */
export function clientSettings(secret: ConnectionSecret, kubectl: (args: string) => string): readonly string[] {
  const { namespace, name } = secret;
  const options = transportOptions(secret);
  const optionsTitle = "In the app's Celery settings (in Django's, upper case and with the prefix CELERY_):";
  const env = urlVariablesFor(secret).map(
    ({ variable, key }) => `- {name: ${variable}, valueFrom: {secretKeyRef: {name: ${name}, key: ${key}}}}`,
  );
  return [
    `Celery clients connect with the URLs in the Secret ${name} of namespace ${namespace}.`,
    ...section(optionsTitle, options),
    ...section(`In the env of a pod in namespace ${namespace}:`, env),
    ...section('Or in a shell on this machine:', shellCommands(secret, kubectl)),
    ...caveats(secret).map((line) => `  ${line}`),
  ];
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [`  ${title}`, ...lines.map((line) => `    ${line}`)];
}

function transportOptions({ connection, hasOwnResultStore }: ConnectionSecret): readonly string[] {
  const { amqp, broker, results, keyPrefix, resultKeyPrefix, priorityLists } = connection;
  const ofRedisBroker = {
    global_keyprefix: keyPrefix,
    master_name: broker.sentinels?.master,
    sep: priorityLists?.separator,
    priority_steps: priorityLists?.steps,
  };
  const ofResults = { global_keyprefix: resultKeyPrefix, master_name: results.sentinels?.master };
  return [
    // With RabbitMQ, `broker` and `keyPrefix` describe the operator's own records in Redis.
    ...(amqp === undefined ? assignment('broker_transport_options', ofRedisBroker) : []),
    ...(hasOwnResultStore ? [] : assignment('result_backend_transport_options', ofResults)),
  ];
}

/** JSON strings and lists of numbers are also Python literals. */
function assignment(setting: string, options: Readonly<Record<string, unknown>>): readonly string[] {
  const entries = Object.entries(options)
    .filter(([, value]) => value !== undefined && value !== '')
    .map(([key, value]) => `"${key}": ${JSON.stringify(value)}`);
  return entries.length === 0 ? [] : [`${setting} = {${entries.join(', ')}}`];
}

function shellCommands(secret: ConnectionSecret, kubectl: (args: string) => string): readonly string[] {
  const { namespace, name, connection } = secret;
  const servers = { broker: connection.amqp ?? connection.broker, results: connection.results };
  const forwards: string[] = [];
  const exports = urlVariablesFor(secret).map(({ variable, key }) => {
    const read = kubectl(`get secret ${name} -n ${namespace} -o go-template='{{base64decode .data.${key}}}'`);
    const { host, port, tls } = servers[key];
    const [, service, serviceNamespace] = /^([\w-]+)\.([\w-]+)\.svc(?:\.[\w.-]*)?$/.exec(host) ?? [];
    // No port forwarding with TLS or Sentinels: the certificate would not match localhost, and Sentinels reply with pod
    // addresses.
    if (service === undefined || tls || 'sentinels' in servers[key]) return `export ${variable}="$(${read})"`;
    const target = `-n ${serviceNamespace ?? ''} service/${service} :${port}`;
    if (!forwards.includes(target)) forwards.push(target);
    const localPort = firstLocalPort + forwards.indexOf(target);
    return `export ${variable}="$(${read} | sed -E 's/${host}(:${port})?/localhost:${localPort}/')"`;
  });
  const forward = (target: string, index: number): string =>
    `${kubectl(`port-forward ${target.replace(':', `${firstLocalPort + index}:`)}`)} &`;
  return [...forwards.map(forward), ...exports];
}

function caveats({ connection, hasOwnResultStore }: ConnectionSecret): readonly string[] {
  const { broker, results, amqp, resultKeyPrefix } = connection;
  const servers = [amqp ?? broker, ...(hasOwnResultStore ? [] : [results])];
  const hasTls = servers.some(({ tls }) => tls);
  const hasSentinelLogin = servers.some((server) => 'sentinels' in server && server.sentinels.password !== undefined);
  const tlsSettings = hasOwnResultStore ? 'broker_use_ssl' : 'broker_use_ssl and redis_backend_use_ssl';
  const aboutPrefix =
    resultKeyPrefix === '' ? [] : ['Clients need Celery 5.3 or newer: older ones ignore the prefix of results.'];
  return [
    ...(hasOwnResultStore ? ["Results stay in the app's own store, so keep its result settings."] : aboutPrefix),
    ...(hasTls ? [`For TLS, also set ${tlsSettings}, with ca.crt if the Secret has it.`] : []),
    ...(hasSentinelLogin ? ["Also add sentinel_kwargs with the Secret's sentinelPassword to the options."] : []),
  ];
}
