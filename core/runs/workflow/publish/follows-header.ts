// Builds the message header that tells a Celery worker what follows its task: the rest of the chain, callbacks, or a
// chord. The engine sends those steps itself, so the launcher (Arpeggio's Python program in a Celery pod) uses the
// header to put placeholders into `self.request`, and to fill in the `children` of the result.
import { defined } from '#core/base/defined.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import { stepAt, type Plan, type TaskStep } from '#core/runs/canvas/plan.ts';
import { continuationOf } from '#core/runs/canvas/continuation.ts';
import { isValuePassedOn } from '#core/runs/canvas/read-values.ts';
import { followsHeader } from '#core/celery/headers/continuation-placeholders.ts';
import { mayAddToChord } from '../values/added-members.ts';
import { childrenOf, isEmptyGroup, resultIdOf } from './children.ts';

type Headers = readonly (readonly [name: string, text: JsonText])[];

interface Follows {
  readonly counts: {
    readonly chain?: number;
    readonly callbacks?: number;
    readonly chord?: true;
    /** Whether another step gets the value. Default: whether anything follows. */
    readonly is_read?: boolean;
  };
  readonly next: readonly number[];
  readonly links: readonly number[];
  /** The rest of the chain, or nothing if it is longer than `maxListedSteps`. */
  readonly named: readonly number[];
}

/** Each message of a chain lists the steps after it, so their total size grows with the square of its length. */
const maxListedSteps = 100;

/** Memoized by step, which all members of a map share. */
const followsByStep = new WeakMap<TaskStep, Follows>();

/** Returns no header for a task that nothing follows. Children that need more than `maxChildrenBytes` are left out. */
export function followsHeaderOf(
  plan: Plan,
  { step, member }: { readonly step: TaskStep; readonly member: number },
  maxChildrenBytes = 0,
): Headers {
  const { counts, next, links, named } = followsByStep.get(step) ?? followsOf(plan, step);
  followsByStep.set(step, { counts, next, links, named });
  if (Object.keys(counts).length === 0) return [];
  // Encoded as one string, because each level of a nested list costs more in an AMQP header.
  const textOf = (started: readonly number[]): string | undefined => {
    const children = plan.sent === undefined || started.length === 0 ? undefined : childrenOf(plan, started, member);
    const text = children && JSON.stringify(children);
    return text === undefined || isLongerThan(text, maxChildrenBytes) ? undefined : text;
  };
  const children = defined({ children_by_callbacks: textOf(links), children_by_chain: textOf(next) });
  const ids = plan.sent === undefined ? [] : named.map((index) => resultIdOf(plan, index, member));
  const idsText = ids.some((id) => id !== null) ? JSON.stringify(ids) : undefined;
  const chainIds = idsText === undefined || isLongerThan(idsText, maxChildrenBytes) ? {} : { chain_ids: idsText };
  return [[followsHeader, stringifyJson({ ...counts, ...children, ...chainIds })]];
}

function followsOf(plan: Plan, step: TaskStep): Follows {
  const { rest, links } = continuationOf(plan, step);
  const successors = {
    ...(rest.length === 0 ? {} : { chain: rest.length }),
    ...(links.length === 0 ? {} : { callbacks: links.length }),
    ...(mayAddToChord(plan, step) ? ({ chord: true } as const) : {}),
  };
  const isRead = isValuePassedOn(plan, step);
  const isFollowed = Object.keys(successors).length > 0;
  const counts = isRead === isFollowed ? successors : { ...successors, is_read: isRead };
  // An empty header sends nothing, so its body begins at once.
  const next = rest.find((index) => !isEmptyGroup(stepAt(plan, index)));
  const named = rest.length > maxListedSteps ? [] : rest;
  return { counts, next: next === undefined ? rest.slice(0, 1) : [next], links, named };
}
