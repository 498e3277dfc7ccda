// Client-side routing for the dashboard: the URL pattern of each page, parsing of the URL fragment into a route, and
// building of links.

/**
 * The URL pattern of each page. Routes are in the fragment (after `#`), so the server need not know them, and Workflow
 * names do not appear in its log.
 */
const patterns = {
  overview: '',
  workflows: 'workflows',
  workflow: 'workflows/:namespace/:name',
  templates: 'templates',
  template: 'templates/:namespace/:name',
  queues: 'queues',
  queue: 'queues/:namespace/:name',
  pools: 'pools',
  pool: 'pools/:namespace/:name',
  workers: 'workers',
  tasks: 'tasks',
  task: 'tasks/:namespace/:name',
  job: 'jobs/:namespace/:id',
  failures: 'failures',
  failure: 'failures/:namespace/:name',
  statistics: 'statistics',
  taskName: 'statistics/:namespace/:task',
  costs: 'costs',
  letters: 'dead-letters',
  pastRuns: 'past-runs',
  pastRun: 'past-runs/:namespace/:name',
  compare: 'compare/:namespace/:kind/:name',
  schedules: 'schedules',
} as const;

export type PageName = keyof typeof patterns;

export const pageNames = Object.keys(patterns) as readonly PageName[];

type ParametersOf<Pattern extends string> = Pattern extends `${infer First}/${infer Rest}`
  ? ParametersOf<First> | ParametersOf<Rest>
  : Pattern extends `:${infer Name}`
    ? Name
    : never;

export type Parameters<Name extends PageName = PageName> = Readonly<
  Record<ParametersOf<(typeof patterns)[Name]>, string>
>;
export type Query = Readonly<Record<string, string>>;

/** A page, with the path parameters and query of its URL. */
export type Route = {
  readonly [Name in PageName]: {
    readonly page: Name;
    readonly parameters: Parameters<Name>;
    readonly query: Query;
  };
}[PageName];

export type RouteOf<Name extends PageName> = Extract<Route, { readonly page: Name }>;

const defaultRoute: Route = { page: 'overview', parameters: {}, query: {} };

/** Parses a URL fragment. An unknown path leads to the overview. */
export function parseRoute(hash: string): Route {
  const [path = '', search = ''] = hash.replace(/^#\/?/, '').split('?', 2);
  const query = Object.fromEntries(new URLSearchParams(search));
  const segments = path.split('/').map(decodeSegment);
  for (const [page, pattern] of Object.entries(patterns)) {
    const parameters = match(pattern.split('/'), segments);
    if (parameters !== undefined) return { page, parameters, query } as Route;
  }
  return { ...defaultRoute, query };
}

function match(pattern: readonly string[], segments: readonly string[]): Record<string, string> | undefined {
  if (pattern.length !== segments.length) return undefined;
  const parameters: Record<string, string> = {};
  for (const [index, part] of pattern.entries()) {
    const segment = segments[index] ?? '';
    if (part.startsWith(':')) parameters[part.slice(1)] = segment;
    else if (part !== segment) return undefined;
  }
  return parameters;
}

/** Tolerates invalid escapes, because a hand-typed URL may contain a bare `%`. */
function decodeSegment(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

/** The URL of a page, for the `href` of a link. Empty query values are omitted. */
export function pageHref<Name extends PageName>(page: Name, parameters: Parameters<Name>, query: Query = {}): string {
  const values: Readonly<Record<string, string>> = parameters;
  const path = patterns[page]
    .split('/')
    .map((part) => (part.startsWith(':') ? encodeURIComponent(values[part.slice(1)] ?? '') : part))
    .join('/');
  const search = new URLSearchParams(Object.entries(query).filter(([, value]) => value !== '')).toString();
  return `#/${path}${search === '' ? '' : `?${search}`}`;
}

/** The URL of the same page with some query values changed. */
export function hrefWithQuery(route: Route, changes: Query): string {
  return pageHref(route.page, route.parameters as Parameters, { ...route.query, ...changes });
}
