// Writes the command that creates a connection Secret from the URLs of a worker. It reads each URL that may have a
// password from the cluster.
import { isCredential } from '#core/celery/command-line/credentials.ts';
import type { Variable } from '#core/celery/command-line/shell-commands.ts';
import { shellQuote } from '#core/why/suggested-commands.ts';
import { priorityKeysOf } from '../app-description.ts';
import { ContainerReader } from './credentials.ts';
import type { Process } from './find-workers.ts';
import type { PoolDraft } from './pool-draft.ts';
import type { Step } from './switch-steps.ts';
import { titleOf } from './workload.ts';

const settings = {
  broker: { option: '--broker', variable: 'CELERY_BROKER_URL', similar: /BROKER(_UR[LI])?$/ },
  results: {
    option: '--result-backend',
    variable: 'CELERY_RESULT_BACKEND',
    similar: /RESULTS?_BACKEND(_URL)?$|CELERY_BACKEND(_URL)?$/,
  },
} as const;

type Key = keyof typeof settings;

export const isRedis = (url: string): boolean => /^(rediss?|sentinel)(:|$)/.test(url);

/** Where the manifests set a URL. `name` is its variable, and absent for an option of the command. */
export function findUrl(
  { command, variables }: Process,
  key: Key,
): (Variable & { readonly name?: string }) | undefined {
  const { option, variable, similar } = settings[key];
  const given = command.options.get(option);
  const referenced = /^\$[({]?(\w+)[)}]?$/.exec(given ?? '')?.[1];
  if (given !== undefined && referenced === undefined) return { value: given };
  const others = [...variables].filter(([name, { value = '://' }]) => similar.test(name) && value.includes('://'));
  const name = referenced ?? (variables.has(variable) ? variable : others[0]?.[0]);
  return name === undefined ? undefined : { value: undefined, ...variables.get(name), name };
}

/** The scheme of a URL, or the name of a backend such as `django-db`. Undefined if it is not known. */
export function schemeOf({ worker, found }: PoolDraft, key: Key): string | undefined {
  const scheme = /^[\w+.-]+/.exec(findUrl(worker, key)?.value ?? '')?.[0];
  const reported = found?.app[key === 'broker' ? 'broker' : 'resultStore'];
  return scheme ?? reported;
}

export function connectionStep(draft: PoolDraft, connection: string, kubectl: string): Step {
  const [broker = '', results] = [schemeOf(draft, 'broker'), schemeOf(draft, 'results')];
  const urls = { broker: urlWord(draft, 'broker', kubectl), results: urlWord(draft, 'results', kubectl) };
  if (results !== undefined && !isRedis(results)) urls.results = broker.includes('amqp') ? 'CHOOSE' : urls.broker;
  const sentences = [
    `Create the connection from the URLs of ${titleOf(draft.worker.workload)}, unless the namespace has the Secret ${connection} with these.`,
    (results === undefined || Object.values(urls).includes('CHOOSE')) &&
      "CHOOSE: broker must be the URL to which the app sends tasks. results must be a Redis: the app's result backend, if that is one.",
    !/^(rediss?|sentinel|(py)?amqps?|)$/.test(broker) &&
      `CHOOSE: the app's broker is ${broker}, but pools need Redis or RabbitMQ.`,
    broker === 'sentinel' && 'CHOOSE: add the name of the master: docs/operate/sentinel.md.',
  ];
  const literals = [...Object.entries(urls), ...layoutKeysOf(draft)].map(
    ([key, word]) => `--from-literal=${key}=${word}`,
  );
  return {
    text: sentences.filter(Boolean).join(' '),
    commands: [
      [`${kubectl} create secret generic ${shellQuote(connection)} --type=arpeggio.dev/connection`, ...literals],
    ],
  };
}

function layoutKeysOf({ found }: PoolDraft): readonly (readonly [string, string])[] {
  if (found === undefined) return [];
  const { keyPrefix, resultKeyPrefix } = found.app;
  const priorities = priorityKeysOf(found.app).map(
    (line) => [line.replace(/:.*/, ''), JSON.parse(line.replace(/^\w+:/, '')) as string] as const,
  );
  return [...Object.entries({ keyPrefix, resultKeyPrefix }), ...priorities].flatMap(([key, value]) =>
    value ? [[key, shellQuote(value)] as const] : [],
  );
}

/** The URL as a word of a shell command. */
function urlWord(draft: PoolDraft, key: Key, kubectl: string): string {
  const reader = new ContainerReader(kubectl, draft.worker.workload, draft.worker.container.name);
  const url = findUrl(draft.worker, key);
  if (url === undefined) return askApp(draft, key, reader);
  const { name, value = '$(UNKNOWN)', from } = url;
  if (from !== undefined) {
    const template = `go-template={{index .data "${from.key}"${from.kind === 'Secret' ? ' | base64decode' : ''}}}`;
    return `"$(${kubectl} get ${from.kind.toLowerCase()} ${shellQuote(from.name)} -o ${shellQuote(template)})"`;
  }
  if (!isCredential('', value) && !value.includes('$')) return shellQuote(value);
  if (name !== undefined) return `"$(${reader.variable(name, value)})"`;
  const option = key === 'broker' ? '-b|--broker' : settings[key].option;
  const script = `s/.* (${option})[ ='"]+([^ '"]+).*/\\2/p`;
  return value.includes('$')
    ? 'CHOOSE'
    : `"$(${reader.fields('command[*]', 'args[*]')} | sed -nE ${shellQuote(script)})"`;
}

/** The app's settings compute the URL, so a running worker has to print it. */
function askApp(
  { command: { app, python = ['python'], workingDir }, found }: PoolDraft,
  key: Key,
  reader: ContainerReader,
): string {
  if (app === undefined) return 'CHOOSE';
  const url =
    key === 'broker'
      ? 'c.broker_url'
      : 'c.result_backend if str(c.result_backend).startswith(("redis", "sentinel")) else c.broker_url';
  const enter = workingDir === undefined ? '' : `import os; os.chdir(${JSON.stringify(workingDir)}); `;
  const program = `${enter}from celery.app.utils import find_app; c = find_app(${JSON.stringify(app)}).conf; print(${url})`;
  return `"$(${reader.exec} ${[...(found?.python ?? python), '-c', program].map(shellQuote).join(' ')} | tail -n 1)"`;
}
