// Writes the command that creates a connection Secret from the URLs of a worker. It reads each URL that may have a
// password from the cluster.
import { isCredential } from '#core/celery/command-line/credentials.ts';
import type { Variable } from '#core/celery/command-line/shell-commands.ts';
import { urlVariableOf } from '#core/celery/command-line/worker-settings.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { priorityKeysOf } from '../app-description.ts';
import { ContainerReader, secretCommand, type SecretValue } from './credentials.ts';
import type { Process } from './find-workers.ts';
import type { Step } from './notices.ts';
import type { PoolDraft } from './pool-draft.ts';
import { titleOf } from './workload.ts';

const settings = {
  broker: { option: '--broker', similar: /BROKER(_UR[LI])?$/ },
  results: {
    option: '--result-backend',
    similar: /RESULTS?_BACKEND(_URL)?$|CELERY_BACKEND(_URL)?$/,
  },
} as const;

const placeholder: SecretValue = { text: 'CHOOSE' };

type Key = keyof typeof settings;

export const isRedis = (url: string): boolean => /^(rediss?|sentinel)(:|$)/.test(url);

/** Where the manifests set a URL. `name` is its variable, and absent for an option of the command. */
export function findUrl(
  { command, variables }: Process,
  key: Key,
): (Variable & { readonly name?: string }) | undefined {
  const { option, similar } = settings[key];
  const given = command.options.get(option);
  const referenced = /^\$[({]?(\w+)[)}]?$/.exec(given ?? '')?.[1];
  if (given !== undefined && referenced === undefined) return { value: given };
  const others = [...variables].filter(([name, { value = '://' }]) => similar.test(name) && value.includes('://'));
  const name = referenced ?? urlVariableOf(key, command, variables) ?? others[0]?.[0];
  return name === undefined ? undefined : { value: undefined, ...variables.get(name), name };
}

/** The scheme of a URL, or the name of a backend such as `django-db`. Undefined if it is not known. */
export function schemeOf({ worker, found }: PoolDraft, key: Key): string | undefined {
  const scheme = /^[\w+.-]+/.exec(findUrl(worker, key)?.value ?? '')?.[0];
  const reported = found?.app[key === 'broker' ? 'broker' : 'resultStore'];
  return scheme ?? reported;
}

export function connectionStep(draft: PoolDraft, connection: string, kubectl: string): Step {
  const broker = schemeOf(draft, 'broker') ?? '';
  const results = schemeOf(draft, 'results');
  const urls = { broker: urlOf(draft, 'broker', kubectl), results: urlOf(draft, 'results', kubectl) };
  if (results !== undefined && !isRedis(results)) urls.results = broker.includes('amqp') ? placeholder : urls.broker;
  const sentences = [
    `Create the connection from the URLs of ${titleOf(draft.worker.workload)}, unless the namespace has the Secret ${connection} with these.`,
    (results === undefined || Object.values(urls).includes(placeholder)) &&
      "The key broker must be the URL to which the app sends tasks, and results a Redis: the app's result backend, if that is one.",
    Object.values(urls).includes(placeholder) && 'Write it in place of CHOOSE.',
    !/^(rediss?|sentinel|(py)?amqps?|)$/.test(broker) &&
      `The app's broker is ${broker}, but pools need Redis or RabbitMQ.`,
    broker === 'sentinel' && 'Add the name of the master: docs/operate/sentinel.md.',
  ];
  const create = `${kubectl} create secret generic ${shellQuote(connection)} --type=arpeggio.dev/connection`;
  return {
    text: sentences.filter(Boolean).join(' '),
    commands: [secretCommand(create, [...Object.entries(urls), ...layoutKeysOf(draft)])],
  };
}

function layoutKeysOf({ found }: PoolDraft): readonly (readonly [string, SecretValue])[] {
  if (found === undefined) return [];
  const { keyPrefix, resultKeyPrefix } = found.app;
  const priorities = priorityKeysOf(found.app).map(
    (line) => [line.replace(/:.*/, ''), JSON.parse(line.replace(/^\w+:/, '')) as string] as const,
  );
  return [...Object.entries({ keyPrefix, resultKeyPrefix }), ...priorities].flatMap(([key, value]) =>
    value ? [[key, { text: value }] as const] : [],
  );
}

function urlOf(draft: PoolDraft, key: Key, kubectl: string): SecretValue {
  const reader = new ContainerReader(kubectl, draft.worker.workload, draft.worker.container.name);
  const url = findUrl(draft.worker, key);
  if (url === undefined) return askApp(draft, key, reader);
  const { name, value = '$(UNKNOWN)', from } = url;
  if (from !== undefined) {
    const template = `go-template={{index .data "${from.key}"${from.kind === 'Secret' ? ' | base64decode' : ''}}}`;
    return { command: `${kubectl} get ${from.kind.toLowerCase()} ${shellQuote(from.name)} -o ${shellQuote(template)}` };
  }
  if (!isCredential('', value) && !value.includes('$')) return { text: value };
  if (name !== undefined) return { command: reader.variable(name, value) };
  const option = key === 'broker' ? '-b|--broker' : settings[key].option;
  const script = `s/.* (${option})[ ='"]+([^ '"]+).*/\\2/p`;
  return value.includes('$')
    ? placeholder
    : { command: `${reader.fields('command[*]', 'args[*]')} | sed -nE ${shellQuote(script)}` };
}

/** The app's settings compute the URL, so a running worker has to print it. */
function askApp(
  { command: { app, python = ['python'], workingDir }, found }: PoolDraft,
  key: Key,
  reader: ContainerReader,
): SecretValue {
  if (app === undefined) return placeholder;
  const url =
    key === 'broker'
      ? 'c.broker_url'
      : 'c.result_backend if str(c.result_backend).startswith(("redis", "sentinel")) else c.broker_url';
  const enter = workingDir === undefined ? '' : `import os; os.chdir(${JSON.stringify(workingDir)}); `;
  const program = `${enter}from celery.app.utils import find_app; c = find_app(${JSON.stringify(app)}).conf; print(${url})`;
  return {
    command: `${reader.exec} ${[...(found?.python ?? python), '-c', program].map(shellQuote).join(' ')} | tail -n 1`,
  };
}
