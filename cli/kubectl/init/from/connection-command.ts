// Writes the command that creates a connection Secret from the URLs of a worker. It reads each URL that may have a
// password from the cluster.
import { isCredential } from '#core/celery/command-line/credentials.ts';
import type { Variable } from '#core/celery/command-line/shell-commands.ts';
import { urlVariableOf } from '#core/celery/command-line/worker-settings.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { priorityKeysOf } from '../app-description.ts';
import { ContainerReader, secretCommand, type SecretValue } from './credentials.ts';
import type { Process } from './find-workers.ts';
import type { Step } from '../notices.ts';
import type { PoolDraft } from './pool-draft.ts';
import { pythonOfWorker, urlOptionsOf } from './running-containers.ts';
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
/** `name` is absent for an option of the command. */
type UrlVariable = Variable & { readonly name?: string };

export const isRedis = (url: string): boolean => /^(rediss?|sentinel)(:|$)/.test(url);

/** Where the manifests set a URL. */
export function findUrl({ command, variables }: Process, key: Key): UrlVariable | undefined {
  const { option, similar } = settings[key];
  const given = command.options.get(option);
  const referenced = /^\$[({]?(\w+)[)}]?$/.exec(given ?? '')?.[1];
  if (given !== undefined && referenced === undefined) return { value: given };
  const others = [...variables].filter(([name, { value = '://' }]) => similar.test(name) && value.includes('://'));
  const name = referenced ?? urlVariableOf(key, command, variables) ?? others[0]?.[0];
  return name === undefined ? undefined : { value: undefined, ...variables.get(name), name };
}

/** The scheme of a URL, or the name of a backend such as `django-db`. Undefined if it is not known. */
export function schemeOf({ worker, found, urls }: PoolDraft, key: Key): string | undefined {
  const scheme = urls?.[key]?.replace(/[^\w+.-].*/s, '') ?? /^[\w+.-]+/.exec(findUrl(worker, key)?.value ?? '')?.[0];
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
    Object.values(urls).includes(placeholder) &&
      'Write it in place of CHOOSE, or let --from deployment/NAME ask a running worker.',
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
  const url = findUrl(draft.worker, key);
  const real = draft.urls?.[key];
  // `isCredential` is for manifests, where `:$NAME@` is a reference. In a real URL it is a password.
  if (real && real !== url?.value)
    return /@|pass/i.test(real) || isCredential('', real) ? fromPod(draft, key, real, kubectl) : { text: real };
  return url === undefined ? placeholder : fromManifest(draft.worker, url, key, kubectl);
}

function fromManifest({ workload, container }: Process, url: UrlVariable, key: Key, kubectl: string): SecretValue {
  const reader = new ContainerReader(kubectl, workload, container.name);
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

/** Prints a URL that a start script or the app's settings compute. Django's lazy settings give None if they fail. */
function fromPod({ worker: { running }, command: { app } }: PoolDraft, key: Key, url: string, kubectl: string) {
  if (running?.process === undefined) return placeholder;
  const { container, process } = running;
  const variables = { ...container.variables, ...process.variables };
  const name = Object.keys(variables).find((each) => variables[each] === url);
  if (!name && (app === undefined || Object.values(urlOptionsOf(running)).includes(url))) return placeholder;
  const setting = `find_app(${JSON.stringify(app)}).conf.${key === 'broker' ? 'broker_url' : 'result_backend'}`;
  const program = `import os; from celery.app.utils import find_app; print("\\nurl:", ${name ? `os.environ["${name}"]` : setting})`;
  const words = [container.pod, '-c', container.name, '--', ...pythonOfWorker(running), '-c', program];
  return { command: String.raw`${kubectl} exec ${words.map(shellQuote).join(' ')} | sed -n 's|^url: \(.*://\)|\1|p'` };
}
