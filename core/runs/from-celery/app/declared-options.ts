// Finds the default queue, priority and expiry of each task of a Celery app, from a worker's replies to `inspect
// registered` and `inspect conf`. A Celery client applies these when it sends a task, but a serialized signature lacks
// them, so the operator needs them to route a sent canvas.
import { defined } from '#core/base/defined.ts';
import { jsonIn } from '#core/base/json-fields.ts';
import { readAppQueues, type AppQueues } from './app-queues.ts';
import { settingOf } from './celery-settings.ts';
import { TranslationWarnings } from '../translation-warnings.ts';
import { routeEntryFor, readRoutes, type CeleryRoutes } from './read-routes.ts';
import { destinationOf } from './route-destination.ts';
import { celeryDefaultQueue } from './task-queue-name.ts';
import { isFields, excerpt, type Fields } from '../wire-signature.ts';

/**
 * The task attribute in which the launcher stores the decision of the app's own router, as the JSON of a
 * `ReportedRoute`.
 */
export const routeAttribute = 'arpeggio_route';

const decoratorNames = ['queue', 'routing_key', 'exchange', 'priority', 'expires'] as const;

/** The task attributes that affect sending. All others are known to the worker, which applies them itself. */
export const declaredAttributeNames = [...decoratorNames, routeAttribute] as const;

/** Where clients send a task. */
export interface ReportedRoute {
  readonly queue?: string;
  /** Neither the task nor a route names the queue: it is `task_default_queue`. */
  readonly isDefault?: boolean;
  readonly priority?: number;
  /** Why calls may go elsewhere, as a clause. */
  readonly doubt?: string;
}

/** The default sending options by task name: a `ReportedRoute`, and `expires`. */
export type DeclaredOptions = Readonly<Record<string, Fields>>;

/**
 * Reads one worker's replies to `registered`, queried for `declaredAttributeNames`, and to `conf`. A worker of a pool
 * reports the decision of its router. For any other worker, the route is derived from the settings, as far as they can
 * be read.
 */
export function readDeclaredOptions(registered: unknown, conf: unknown): DeclaredOptions {
  const settings = isFields(conf) ? conf : {};
  const routes = readRoutes(settingOf(settings, 'task_routes'));
  const queues = readAppQueues(settings, new TranslationWarnings());
  const lines = Array.isArray(registered) ? registered.filter((line) => typeof line === 'string') : [];
  return Object.fromEntries(
    lines.map((line) => {
      const [, task = line, attributes = ''] = withAttributes.exec(line) ?? [];
      const [decorator = '', reported] = ` ${attributes}`.split(new RegExp(` ${routeAttribute}=(.*)`, 's'));
      const { expires, ...own } = readOptions(decorator.trim());
      const route = parseReportedRoute(reported) ?? routeBySettings(task, own, { routes, queues });
      return [task, { ...route, ...defined({ expires }) }];
    }),
  );
}

const anyName = `(?:${declaredAttributeNames.join('|')})=`;
const withAttributes = new RegExp(`^(.+?) \\[(${anyName}.*)\\]$`, 's');
const nextOption = new RegExp(` (?=${anyName})`);

/** Celery writes `queue=gpu priority=3`. */
function readOptions(text: string): Fields {
  const pairs = text === '' ? [] : text.split(nextOption).map((pair) => pair.split(/=(.*)/s));
  const isNumber = (name: string, value: string): boolean =>
    (name === 'priority' || name === 'expires') && /^-?\d+([.]\d+)?$/.test(value);
  return Object.fromEntries(
    pairs.map(([name = '', value = '']) => [name, isNumber(name, value) ? Number(value) : value]),
  );
}

function parseReportedRoute(text: string | undefined): Fields | undefined {
  const reported = jsonIn(text);
  return isFields(reported) ? reported : undefined;
}

/** As in Celery, the task's own options take precedence over those of `task_routes`. */
function routeBySettings(
  task: string,
  taskOptions: Fields,
  { routes, queues }: { readonly routes: CeleryRoutes; readonly queues: AppQueues },
): ReportedRoute {
  const options = { ...routeEntryFor(task, routes)?.options, ...taskOptions };
  const priority = typeof options['priority'] === 'number' ? options['priority'] : undefined;
  const found = destinationOf(options, queues);
  if (!found.ok) return defined({ priority, doubt: found.error });
  const [unread] =
    'queue' in taskOptions ? [] : [...routes.functions, ...routes.expressions.map(({ pattern }) => pattern)];
  const isDefault = found.value === queues.defaultQueue && !('queue' in options);
  return defined({
    // Settings without a default queue may be those of a TypeScript worker, whose tasks go to the TaskQueue `default`.
    ...(isDefault && found.value === celeryDefaultQueue
      ? {}
      : { queue: found.value, ...(isDefault ? { isDefault } : {}) }),
    priority,
    doubt:
      unread === undefined ? undefined : `only the workers of a pool can evaluate ${excerpt(unread)} in task_routes`,
  });
}
