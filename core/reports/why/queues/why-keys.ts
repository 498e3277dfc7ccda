// Part of `kubectl arpeggio why`: describes the busiest keys of a keyed queue (a TaskQueue with `perKey` or `unique`),
// and warns when its rules do not work as intended. That covers missing or unreadable keys, per-key queues that have
// reached `maxParked`, and possible deadlocks between tasks.
import { keyCell, numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { BusyKey, KeyCycle } from '#core/resources/queue-contents/parked.ts';
import { editCommand, jsonPatchCommand } from '../suggested-commands.ts';
import { unreadableKeyAdvice } from './key-waits.ts';
import { conditionOf, tasksWait, type ObservedQueue, type Why } from '../why.ts';

/**
 * Messages without the key are reported from this number and this fraction on. Fewer are probably meant to have none.
 */
const MIN_MISSING_KEYS = 20;
const MIN_MISSING_FRACTION = 0.05;

/** Formats the number of keys: `3 keys`, or `more than 50,000 keys`. */
export function keysText({ keys = 0, hasMoreKeys }: BacklogFields): string {
  return `${hasMoreKeys === true ? 'more than ' : ''}${numberText(keys)} key${keys === 1 ? '' : 's'}`;
}

/**
 * Returns a text such as `the busiest of 3 keys is "acme", with 5,000 tasks waiting and 2 running`, or undefined if no
 * task has a key.
 */
export function busiestText(backlog: BacklogFields): string | undefined {
  const first = backlog.busiestKeys?.find(({ line }) => line === 'Key');
  if (first === undefined) return undefined;
  const counts =
    `${numberText(first.waiting)} task${first.waiting === 1 ? '' : 's'} waiting and ${numberText(first.running)} ` +
    'running';
  return (
    `${backlog.keys === 1 ? 'the only key with tasks' : `the busiest of ${keysText(backlog)}`} ` +
    `${first.key === undefined ? 'has' : `is ${keyCell(first)}, with`} ${counts}`
  );
}

/**
 * Returns what keeps the key rules of a queue from doing what their author expects, beyond what its status already
 * says.
 */
export function keyRuleWarnings(queue: ObservedQueue, backlog: BacklogFields): readonly Why[] {
  const { metadata } = queue;
  const { busiestKeys = [], keys, beyondMaxParked } = backlog;
  const name = `TaskQueue ${metadata.name}`;
  const command = editCommand('taskqueues', metadata);
  const tasksIn = (wanted: BusyKey['line']): number =>
    busiestKeys.reduce((sum, { line, waiting, running }) => sum + (line === wanted ? waiting + running : 0), 0);
  const warnings = (backlog.cycles ?? []).map((cycle) => whyCycle(cycle, metadata));
  if (beyondMaxParked !== undefined) {
    const sentence =
      `${name} has reached maxParked, its limit on tasks in per-key queues in Redis, so ` +
      `${tasksWait(beyondMaxParked)} in RabbitMQ without fairness between keys; raise maxParked if Redis has ` +
      'enough memory';
    warnings.push({ cause: 'MaxParked', sentence, command });
  }
  if (tasksIn('Unreadable') > 0) {
    const sentence = `${name} cannot read the key of ${numberText(tasksIn('Unreadable'))} of its tasks; ${unreadableKeyAdvice}`;
    warnings.push({ sentence, command });
  }
  // If other tasks have keys, those without one are most likely meant to have none.
  return keys === 0 && tasksIn('NoKey') > 0 ? [...warnings, ...wrongKeyPathWarnings(queue)] : warnings;
}

/**
 * Describes a possible deadlock. It cannot be seen from outside whether the running task really waits: one that only
 * sent the other will end normally.
 */
export function whyCycle({ rule, running, waiting }: KeyCycle, queue: ObservedQueue['metadata']): Why {
  const block =
    rule === 'PerKey'
      ? `has the same key in TaskQueue ${queue.name}, so it needs the concurrency permit that ${running} holds`
      : `is a duplicate of it in TaskQueue ${queue.name}, so it cannot end before ${running} does`;
  const sentence =
    `possible deadlock: task ${running} is running, and its subtask ${waiting} ${block}. If ${running} waits for ` +
    'that result, neither will end: use a chain or self.replace instead of waiting, or send the subtask to ' +
    'another queue';
  return { sentence };
}

function wrongKeyPathWarnings(queue: ObservedQueue): readonly Why[] {
  const { metadata, spec } = queue;
  // With many such tasks, the status already says so.
  if (isKeyNotFound(queue) || missingKeyWarning(queue) !== undefined) return [];
  const sentence =
    `no task in TaskQueue ${metadata.name} has a key at ${spec.perKey?.key ?? ''}, so the perKey limits have no ` +
    'effect; check the path in perKey.key, and whether callers pass that argument by name or by position';
  return [{ sentence, command: editCommand('taskqueues', metadata) }];
}

function isKeyNotFound(queue: ObservedQueue): boolean {
  return conditionOf(queue, 'Ready')?.reason === 'KeyNotFound';
}

/** Undefined unless many messages have bypassed a limit or deduplication because they lacked the key. */
export function missingKeyWarning(queue: ObservedQueue): Why | undefined {
  const { metadata, spec, status: { missingKey = 0, keyed = missingKey } = {} } = queue;
  const effects = effectsOfMissingKey(spec);
  const areMany = missingKey >= Math.max(MIN_MISSING_KEYS, keyed * MIN_MISSING_FRACTION);
  if (!areMany || effects.length === 0 || isKeyNotFound(queue)) return undefined;
  const counts = `${numberText(missingKey)} of ${numberText(keyed)} messages in TaskQueue ${metadata.name}`;
  const sentence =
    `${counts} had no value at the key path, and so ${effects.join(' or ')}; if callers pass the argument both ` +
    'by name and by position, write alternatives such as kwargs.tenant | args[0]';
  return { sentence, command: editCommand('taskqueues', metadata) };
}

function effectsOfMissingKey({ perKey, unique = [] }: ObservedQueue['spec']): readonly string[] {
  const isLimited = perKey !== undefined && (perKey.maxInFlight ?? perKey.rateLimit) !== undefined;
  return [
    ...(isLimited ? [`bypassed the limits of perKey (${perKey.key})`] : []),
    ...(unique.some(({ key }) => key !== undefined) ? ['were not deduplicated by unique'] : []),
  ];
}

/**
 * Builds the command that adds the first header of `status.separatedByHeader` to `ignoreHeaders`. The command fails if
 * the entry has moved in the meantime.
 */
export function ignoreHeaderCommand({ metadata, spec: { unique = [] }, status }: ObservedQueue): string | undefined {
  const [separated] = status?.separatedByHeader ?? [];
  const index = unique.findIndex(({ task }) => task === separated?.task);
  // A sender chooses the name, and a final `*` would make the rule ignore other headers too.
  if (separated === undefined || index < 0 || separated.header.includes('*')) return undefined;
  const ignored = [...(unique[index]?.ignoreHeaders ?? []), separated.header];
  return jsonPatchCommand('taskqueues', metadata, [
    { op: 'test', path: `/spec/unique/${index}/task`, value: separated.task },
    { op: 'add', path: `/spec/unique/${index}/ignoreHeaders`, value: ignored },
  ]);
}
