import { createContext, useMemo, type ReactNode } from 'react';
import type { ScheduleSeen } from '#core/why/why-schedule.ts';
import type { TemplateSeen } from '#core/why/why-template.ts';
import { askEach } from './every-namespace.ts';
import { useNamespaces } from './namespace.ts';
import { asProblem } from './problem.ts';
import { listPath, readAll } from './request.ts';
import { useRemote } from './use-remote.ts';

const RENEW_MS = 10_000;

/** The schedules and templates of the namespaces that lists show. The stream has no rows of them. */
export interface Definitions {
  readonly schedules: readonly ScheduleSeen[];
  readonly templates: readonly TemplateSeen[];
  /** What could not be read, in words. */
  readonly unread: readonly string[];
}

/** Undefined until they were read once. */
export const DefinitionsContext = createContext<Definitions | undefined>(undefined);

/** Reads them once for the menu and the overview. */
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

/** One request for the whole cluster, if the reader may make it, spares one for each namespace. */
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
