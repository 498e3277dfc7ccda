// Builds the response to the dashboard's `GET /api/session`: the user's name, the namespaces that they may see, and
// those in which they may change each kind of object.
import { dataApiGroup } from '#core/resources/queue-contents/data-api-group.ts';
import type { Caller } from '#io/kube/caller.ts';
import type { Session, Topic } from '../../messages.ts';
import { type Right, type Rights, rightToSee } from '../callers/rights.ts';
import type { ClusterRows } from '../changes/cluster-rows.ts';

export interface SessionSources {
  readonly rows: Pick<ClusterRows, 'namespaces'>;
  readonly rights: Pick<Rights, 'scopeOf'>;
  readonly watchNamespaces: readonly string[];
  readonly version: string;
}

const topics: readonly Topic[] = ['workflows', 'queues', 'pools'];

const changes: Readonly<Record<keyof NonNullable<Session['mayChange']>, Right>> = {
  workflows: { ...rightToSee('workflows'), verb: 'patch' },
  canvasRuns: { group: dataApiGroup, resource: 'canvasruns', verb: 'patch' },
  queues: { ...rightToSee('queues'), verb: 'patch' },
  pools: { ...rightToSee('pools'), verb: 'patch' },
  poolSizes: { ...rightToSee('pools'), verb: 'patch', subresource: 'scale' },
  waitingTasks: { group: dataApiGroup, resource: 'queuedtasks', verb: 'deletecollection' },
  runningTasks: { group: dataApiGroup, resource: 'runningtasks', verb: 'delete' },
  schedules: { ...rightToSee('workflows'), resource: 'cronworkflows', verb: 'patch' },
  newWorkflows: { ...rightToSee('workflows'), verb: 'create' },
  letters: { group: dataApiGroup, resource: 'deadletters', verb: 'patch' },
};

/**
 * The candidates are the namespaces that have Arpeggio objects, the watched namespaces, and a service account's own.
 */
export async function sessionOf(caller: Caller, sources: SessionSources): Promise<Session> {
  const { rows, rights, watchNamespaces, version } = sources;
  const [, home] = /^system:serviceaccount:([^:]+):/.exec(caller.user) ?? [];
  const known = [...rows.namespaces(topics), ...watchNamespaces, ...(home === undefined ? [] : [home])];
  const candidates = [...new Set(known)].toSorted();
  const allowed = async (right: Right, among: readonly string[]): Promise<readonly string[]> => {
    const { namespaces } = await rights.scopeOf(caller, right, among);
    return among.filter((name) => namespaces.has(name));
  };
  const seen = new Set((await Promise.all(topics.map((topic) => allowed(rightToSee(topic), candidates)))).flat());
  // Actions are offered only in namespaces that the user can see.
  const namespaces = candidates.filter((name) => seen.has(name));
  const mayChange = await Promise.all(
    Object.entries(changes).map(async ([kind, right]) => [kind, await allowed(right, namespaces)] as const),
  );
  return {
    user: caller.user,
    namespaces,
    version,
    mayChange: Object.fromEntries(mayChange),
  };
}
