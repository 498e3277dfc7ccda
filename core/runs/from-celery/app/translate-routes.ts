// Generates TaskQueues from the routing settings of a Celery app (`task_routes`, `task_queues`), for `arpeggio
// from-celery`. It warns about routes that a TaskQueue cannot express.
import { fail, ok, type Result } from '#core/base/result.ts';
import { globsOverlap, isGlob, literalPrefixLength } from '#core/queues/routing/glob.ts';
import { queueNameIn, readAppQueues, type AppQueues } from './app-queues.ts';
import { hasSetting, hiddenValue, settingOf } from './celery-settings.ts';
import { TranslationWarnings } from '../translation-warnings.ts';
import { readRoutes, type CeleryRoutes, type RouteEntry } from './read-routes.ts';
import { destinationOf } from './route-destination.ts';
import { taskQueuesOfApp, type TranslatedQueue } from './task-queues-of-app.ts';
import { isFields, excerpt, type Fields } from '../wire-signature.ts';

export interface TranslatedRoutes {
  readonly queues: readonly TranslatedQueue[];
  readonly warnings: readonly string[];
}

/** A task name or a glob, and the Celery queue that it is routed to. */
interface CeleryRoute {
  readonly pattern: string;
  readonly queue: string;
}

const useInitAdvice = 'use kubectl arpeggio init, which reads the routes from the app itself';

/** Accepts the output of `celery inspect conf --json`, the app's settings, or the bare `task_routes`. */
export function translateRoutes(value: unknown): Result<TranslatedRoutes, string> {
  const warnings = new TranslationWarnings();
  const settings = settingsIn(value, warnings);
  if (settings === undefined)
    return fail(
      'is neither a canvas nor the settings of an app; use the output of json.dumps(canvas), or of celery -A ' +
        'app inspect conf --json',
    );
  const app = readAppQueues(settings, warnings);
  const read = readRoutes(settingOf(settings, 'task_routes'));
  const routes = read.entries.flatMap((entry) => routeOf(entry, app, warnings));
  const names = new Set([
    ...routes.map(({ queue }) => queue),
    ...queuesOfUnsupportedRoutes(read, warnings),
    ...app.listed.map(({ name }) => name),
    app.defaultQueue,
  ]);
  const routed = [...names].map((name) => ({
    ...app.named(name),
    routes: routes.filter(({ queue }) => queue === name).map(({ pattern }) => pattern),
  }));
  const queues = taskQueuesOfApp(routed, { ...app, leftOut: (warning) => warnings.add(warning, warning) });
  warnAboutGlobOrder(routes, warnings);
  return ok({ queues, warnings: warnings.messages });
}

const routingSettings = ['task_routes', 'task_queues', 'task_default_queue', 'task_queue_max_priority'];

function isSettings(value: Fields): boolean {
  return routingSettings.some((name) => hasSetting(value, name));
}

function settingsIn(value: unknown, warnings: TranslationWarnings): Fields | undefined {
  if (Array.isArray(value)) return { task_routes: value };
  if (!isFields(value)) return undefined;
  if (isSettings(value)) return value;
  const replies = Object.entries(value).filter(([name, reply]) => name.includes('@') && isFields(reply));
  if (replies.length > 0) return firstWorkerSettings(replies as [string, Fields][], warnings);
  if (Object.keys(value).some((key) => /^(CELERY|BROKER)_|^(broker_url|result_backend)$/.test(key))) return value;
  const isRoutes = Object.values(value).every((route) => typeof route === 'string' || isFields(route));
  return isRoutes ? { task_routes: value } : undefined;
}

/** Each worker's reply to `inspect conf` is under its own name. Warns if their routes differ. */
function firstWorkerSettings(replies: readonly (readonly [string, Fields])[], warnings: TranslationWarnings): Fields {
  const [[worker, settings] = ['', {}], ...others] = replies.filter(([, reply]) => isSettings(reply));
  // Python prints a function with its address, which differs between workers.
  const routingOf = (reply: Fields): string =>
    JSON.stringify(routingSettings.map((name) => settingOf(reply, name))).replaceAll(/ at 0x\w+|bcast[.][\w-]+/g, '');
  const [other] = others.find(([, reply]) => routingOf(reply) !== routingOf(settings)) ?? [];
  if (other !== undefined)
    warnings.add(
      'workers',
      `the worker ${excerpt(other)} has different routes than ${excerpt(worker)}, and is skipped; query it ` +
        'separately with -d',
    );
  return settings;
}

function routeOf(
  { pattern, options }: RouteEntry,
  app: AppQueues,
  warnings: TranslationWarnings,
): readonly CeleryRoute[] {
  const route = `the route of ${excerpt(pattern)}`;
  const found = destinationOf(options, app);
  if (!found.ok) {
    warnings.add(`route ${pattern}`, `${route} is skipped, because ${found.error}; ${useInitAdvice}`);
    return [];
  }
  const { queue, routing_key: key, ...others } = options;
  if (queueNameIn(queue) === undefined && typeof key === 'string' && found.value === app.defaultQueue)
    warnings.add(
      `key ${pattern}`,
      `${route} has the routing key ${excerpt(key)} and no queue, so Celery sends it to the default queue ${excerpt(found.value)}`,
    );
  for (const other of Object.keys(others).filter((name) => !name.startsWith('exchange')))
    warnings.add(
      `option ${other} of ${pattern}`,
      `${route} sets ${excerpt(other)}, which a TaskQueue does not support; set it where the task is called`,
    );
  return [{ pattern, queue: found.value }];
}

/** Warns about the routes that only Python can evaluate, and returns the queues that they name. */
function queuesOfUnsupportedRoutes(
  { functions, expressions }: CeleryRoutes,
  warnings: TranslationWarnings,
): readonly string[] {
  for (const router of functions)
    warnings.add(
      `router ${router}`,
      `task_routes contains the router ${excerpt(router)}, which only Celery can evaluate, so its queues may ` +
        `be missing; ${useInitAdvice}`,
    );
  for (const { pattern } of expressions)
    warnings.add(
      `pattern ${pattern}`,
      `the route ${excerpt(pattern)} is neither a task name nor a glob with * or ?; ${useInitAdvice}`,
    );
  return expressions
    .flatMap(({ options }) => queueNameIn(options['queue']) ?? [])
    .filter((name) => name !== hiddenValue);
}

/** Celery takes the first glob that matches, but TaskQueues take the one with the longest literal prefix. */
function warnAboutGlobOrder(routes: readonly CeleryRoute[], warnings: TranslationWarnings): void {
  const globs = routes.filter(({ pattern }) => isGlob(pattern));
  for (const [at, later] of globs.entries())
    for (const first of globs.slice(0, at))
      if (
        first.queue !== later.queue &&
        literalPrefixLength(later.pattern) >= literalPrefixLength(first.pattern) &&
        globsOverlap(first.pattern, later.pattern)
      )
        warnings.add(
          `order ${later.pattern}`,
          `Celery sends tasks that match both ${first.pattern} and ${later.pattern} to ` +
            `${excerpt(first.queue)}, because that route is listed first; TaskQueues prefer the longest literal ` +
            'prefix, so list such tasks by their full names',
        );
}
