// Polls the CronWorkflows and WorkflowTemplates of the selected namespaces, and provides them to the menu and the
// overview through a React context. The change stream does not carry these kinds.
import { createContext, useMemo, type ReactNode } from 'react';
import type { ObservedSchedule } from '#core/reports/why/why-schedule.ts';
import type { ObservedTemplate } from '#core/reports/why/why-template.ts';
import { readResultOf } from '#core/base/read-result.ts';
import { readAcrossNamespaces, type List } from './fan-out.ts';
import { useNamespaces } from './namespace.ts';
import { listPath, readList } from './request.ts';
import { useRemote, missingFrom, remoteOf, type Read } from './use-remote.ts';

const POLL_INTERVAL_MS = 10_000;

/** The schedules and templates of the selected namespaces. */
export interface Definitions {
  readonly schedules: readonly ObservedSchedule[];
  readonly templates: readonly ObservedTemplate[];
  /** Error messages for the lists that could not be read. */
  readonly unread: readonly string[];
}

/** Undefined until the first load completes. */
export const DefinitionsContext = createContext<Definitions | undefined>(undefined);

/** Loads the definitions in one component, so that its descendants share the requests. */
export function DefinitionsProvider({ children }: { readonly children: ReactNode }) {
  const namespaces = useNamespaces();
  const { value } = useRemote(
    `definitions ${namespaces.join(' ')}`,
    (signal) =>
      Promise.all([
        readKind<ObservedSchedule>('cronworkflows', namespaces, signal),
        readKind<ObservedTemplate>('workflowtemplates', namespaces, signal),
      ]),
    { everyMs: POLL_INTERVAL_MS },
  );
  const definitions = useMemo(() => {
    if (value === undefined) return undefined;
    const [schedules, templates] = value;
    const unread = [
      ...missingFrom(schedules).map((why) => `Schedules could not be read: ${why}`),
      ...missingFrom(templates).map((why) => `Templates could not be read: ${why}`),
    ];
    const itemsOf = <Item,>(list: Read<List<Item>>) => remoteOf(list).value?.items ?? [];
    return { schedules: itemsOf(schedules), templates: itemsOf(templates), unread };
  }, [value]);
  return <DefinitionsContext value={definitions}>{children}</DefinitionsContext>;
}

/**
 * Lists one kind in several namespaces. Tries a single cluster-wide request first, and falls back to one request per
 * namespace if that fails, for example for lack of permission.
 */
async function readKind<Item>(plural: string, namespaces: readonly string[], signal: AbortSignal) {
  const clusterWidePath = `k8s/apis/arpeggio.dev/v1alpha1/${plural}`;
  const all = namespaces.length > 1 ? await readList<Item>(clusterWidePath, signal).catch(() => undefined) : undefined;
  if (all !== undefined) return readResultOf({ items: all.items, cutShort: [] });
  return readAcrossNamespaces(namespaces, (namespace) => readList<Item>(listPath(plural, namespace), signal));
}
