// Parses a Celery app's `task_routes` setting, as reported in JSON, into a routing table. Router functions and regular
// expressions cannot be evaluated outside of Python, so they are listed separately.
import { stringifyJson } from '#core/base/json-text.ts';
import { isGlob, matchesGlob } from '#core/queues/routing/glob.ts';
import { isFields, type Fields } from '../wire-signature.ts';

/** One entry of `task_routes`: a task name or a glob, and the options with which matching tasks are sent. */
export interface RouteEntry {
  readonly pattern: string;
  readonly options: Fields;
}

export interface CeleryRoutes {
  /** In Celery's order: the first entry that matches a task wins. Entries that can never match are omitted. */
  readonly entries: readonly RouteEntry[];
  /** The printed form of routers that only Python can call. */
  readonly functions: readonly string[];
  /** Entries whose pattern is a regular expression, or a glob with a character class. */
  readonly expressions: readonly RouteEntry[];
}

/**
 * Reads `task_routes`: one router or a list of them. A router is an object, a list of pairs, a function or its dotted
 * name. A route is an object, or the name of a queue.
 */
export function readRoutes(value: unknown): CeleryRoutes {
  const routers: readonly unknown[] = Array.isArray(value) ? value : [value ?? []].flat();
  const tables = routers.map(entriesOf);
  const entries: RouteEntry[] = [];
  for (const table of tables) {
    const earlier = [...entries];
    const isShadowed = (pattern: string): boolean =>
      earlier.some((entry) => (isGlob(pattern) ? entry.pattern === pattern : matchesGlob(entry.pattern, pattern)));
    entries.push(...(table ?? []).filter(({ pattern }) => !isExpression(pattern) && !isShadowed(pattern)));
  }
  return {
    entries,
    functions: routers
      .filter((_, at) => tables[at] === undefined)
      .map((router) => (typeof router === 'string' ? router : stringifyJson(router))),
    expressions: tables.flatMap((table) => table ?? []).filter(({ pattern }) => isExpression(pattern)),
  };
}

/** The entry that applies to a task. Within one router, an exact name takes precedence over a glob. */
export function routeEntryFor(task: string, { entries }: CeleryRoutes): RouteEntry | undefined {
  return entries.find(({ pattern }) => pattern === task) ?? entries.find(({ pattern }) => matchesGlob(pattern, task));
}

/** Undefined for a router that is not a table. */
function entriesOf(router: unknown): readonly RouteEntry[] | undefined {
  const pairs: unknown = isFields(router) ? Object.entries(router) : isPair(router) ? [router] : router;
  if (!Array.isArray(pairs) || !pairs.every(isPair)) return undefined;
  return pairs.map(([pattern, route]) => ({ pattern, options: isFields(route) ? route : { queue: route } }));
}

function isPair(value: unknown): value is readonly [string, unknown] {
  return Array.isArray(value) && value.length === 2 && typeof value[0] === 'string';
}

function isExpression(pattern: string): boolean {
  return pattern.startsWith('re.compile(') || pattern.includes('[');
}
