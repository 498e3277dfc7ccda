// Polls the CronWorkflows and WorkflowTemplates of the selected namespaces, and provides them to the menu and the
// overview through a React context. The change stream does not carry these kinds.
import { createContext, useMemo, type ReactNode } from 'react';
import type { ScheduleSeen } from '#core/why/why-schedule.ts';
import type { TemplateSeen } from '#core/why/why-template.ts';
import { askEach } from './every-namespace.ts';
import { useNamespaces } from './namespace.ts';
import { asProblem } from './problem.ts';
import { listPath, readAll } from './request.ts';
import { useRemote } from './use-remote.ts';

const RENEW_MS = 10_000;

/** The schedules and templates of the selected namespaces. */
export interface Definitions {
  readonly schedules: readonly ScheduleSeen[];
  readonly templates: readonly TemplateSeen[];
  /** Error messages for the lists that could not be read. */
  readonly unread: readonly string[];
}

/** Undefined until the first load completes. */
export const DefinitionsContext = createContext<Definitions | undefined>(undefined);

/** Loads the definitions in one component, so that its descendants share the requests. */
export function WithDefinitions({ children }: { readonly children: ReactNode }) {
  const namespaces = useNamespaces();
  const { value } = useRemote(
    `definitions ${namespaces.join(' ')}`,
    (signal) =>
      Promise.all([
        readKind<ScheduleSeen>('cronworkflows', namespaces, signal),
        readKind<TemplateSeen>('workflowtemplates', namespaces, signal),
      ]),
    { everyMs: RENEW_MS },
  );
  const definitions = useMemo(() => {
    if (value === undefined) return undefined;
    const [schedules, templates] = value;
    const unread = [...unreadText('Schedules', schedules.unread), ...unreadText('Templates', templates.unread)];
    return { schedules: schedules.items, templates: templates.items, unread };
  }, [value]);
  return <DefinitionsContext value={definitions}>{children}</DefinitionsContext>;
}

function unreadText(what: string, [first, ...others]: readonly string[]): readonly string[] {
  if (first === undefined) return [];
  return [`${what} could not be read in ${first}${others.length === 0 ? '' : `, nor in ${others.length} more`}`];
}

/**
 * Lists one kind in several namespaces. Tries a single cluster-wide request first, and falls back to one request per
 * namespace if that fails, for example for lack of permission.
 */
async function readKind<Item>(plural: string, namespaces: readonly string[], signal: AbortSignal) {
  const everywhere = `k8s/apis/arpeggio.dev/v1alpha1/${plural}`;
  const all = namespaces.length > 1 ? await readAll<Item>(everywhere, signal).catch(() => undefined) : undefined;
  if (all !== undefined) return { items: all, unread: [] };
  const answers = await askEach(namespaces, (namespace) => readAll<Item>(listPath(plural, namespace), signal));
  return {
    items: answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : [])),
    unread: answers.flatMap((answer, at) =>
      answer.status === 'rejected' ? [`${namespaces[at] ?? ''} (${asProblem(answer.reason).message})`] : [],
    ),
  };
}
