// Explains a run that waits for signals, and builds the command that sends one.
import { typeDescriptions, type ParameterType } from '#core/resources/templates/parameters.ts';
import type { SignalStatus, WaitingFor } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { pluginCommand, shellQuote } from '../suggested-commands.ts';
import { pluralize, type Why } from '../why.ts';

/** Only the first wait is explained, because a map may have one for each item. */
export function whyAwaitingSignal({ metadata, status }: Workflow): Why | undefined {
  const [first, ...others] = status?.waitingFor ?? [];
  if (first === undefined) return undefined;
  const limit = first.expiresAt === undefined ? '' : `, and that step fails at ${first.expiresAt} without it`;
  const value = first.type === undefined ? '' : `, which is ${typeDescriptions[first.type as ParameterType]},`;
  const more = others.length === 0 ? '' : `; it also waits for ${pluralize(others.length, 'other signal')}`;
  return {
    cause: 'AwaitingSignal',
    sentence: `the run has waited for the signal ${signalTitleOf(first)}${value} since ${first.since}${limit}${more}`,
    command: signalCommand(metadata, first, placeholderOf(first)),
  };
}

/** The signals that were accepted, then dropped, and not sent again. `rows` are in the order of their arrival. */
export function droppedSignalsOf(rows: readonly SignalStatus[] = []): readonly SignalStatus[] {
  const latest = new Map(rows.map((row) => [[row.signal, row.item].join('/'), row]));
  return [...latest.values()].filter(({ unused }) => unused === 'Dropped');
}

export function whySignalDropped({ status }: Workflow): Why | undefined {
  const dropped = droppedSignalsOf(status?.signals);
  const last = dropped.at(-1);
  if (last === undefined) return undefined;
  const more = dropped.length === 1 ? '' : `, like ${pluralize(dropped.length - 1, 'other signal')}`;
  const advice = status?.state === 'Succeeded' ? '' : '; a retry needs a new signal, unless the wait has keepSignal';
  return {
    sentence: `the signal ${signalTitleOf(last)} that ${last.sender} sent at ${last.at} was dropped unused${more}${advice}`,
  };
}

/** Such as `sign-off (item 3, pass 2)`. */
export function signalTitleOf({ signal, item, pass }: Pick<WaitingFor, 'signal' | 'item' | 'pass'>): string {
  const parts = [
    ...(item === undefined ? [] : [`item ${item.join('.')}`]),
    ...(pass === undefined ? [] : [`pass ${pass}`]),
  ];
  return parts.length === 0 ? signal : `${signal} (${parts.join(', ')})`;
}

/** `words` are the value and further flags, already quoted. The command names the pass, so it cannot approve a later one. */
export function signalCommand(run: Workflow['metadata'], { signal, item, pass }: WaitingFor, words: string): string {
  const position = [item && `--item ${item.join('.')}`, pass === undefined ? undefined : `--pass ${pass}`];
  return pluginCommand('signal', run, [shellQuote(signal), ...position, words].filter(Boolean).join(' '));
}

/** A suggested command must not decide for the user, so it has no real value. */
function placeholderOf({ type }: WaitingFor): string {
  return type === undefined ? '' : 'VALUE';
}
