// Converts a validated Workflow spec into the `Canvas` tree that the plan compiler takes. Defaults are applied here,
// and never written to the stored spec.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import { isRawNumber, plainNumber, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import type { Element as SpecElement, MapSpec, RepeatSpec } from '#core/resources/workflow/element.ts';
import {
  isNamedResult,
  resultReferenceOf,
  findNamedResults,
  namedResultKey,
  type ResultReference,
} from '#core/resources/workflow/named-result.ts';
import { retryDefaults } from '#core/resources/workflow/retry-defaults.ts';
import type { StepSignature, Signature } from '#core/resources/workflow/signature.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { stringifyUnmarked, markedNumberText } from '#core/resources/workflow/marked-numbers.ts';
import type {
  CachePolicy,
  Canvas,
  Element,
  Expiry,
  FailureLimit,
  MapSource,
  RetryPolicy,
  TaskElement,
  TaskOptions,
  Loop,
  ArgumentText,
} from './element.ts';

const noKwargs = '{}' as JsonText;

/** Gives each element an explicit `kind`, parses durations and times, and applies defaults. */
export function normalise(spec: WorkflowSpec): Canvas {
  const { finally: last = [], ...root } = spec;
  return {
    root: elementOf(root),
    finally: last.map(taskOf),
    ...defined({ passesOriginalException: spec.errbackException === 'Original' || undefined }),
  };
}

function elementOf(spec: SpecElement): Element {
  const common = {
    ...stepOf(spec),
    onFailure: spec.onFailure ?? ('Fail' as const),
    link: (spec.link ?? []).map(elementOf),
    linkError: (spec.linkError ?? []).map(elementOf),
  };
  if (spec.retry === undefined || spec.task !== undefined) return attemptOf(spec, common);
  const policy = retryOf(spec.retry);
  return { ...loopOf(attemptOf(spec, plain), policy.maxRetries + 1, { kind: 'Retry', policy }), ...common };
}

type StepFields = Pick<Element, 'name' | 'when' | 'dependsOn' | 'onFailure' | 'link' | 'linkError'>;

const plain: StepFields = { onFailure: 'Fail', link: [], linkError: [] };

/** What runs for each attempt of an element. With `retry`, the fields of the step belong to the loop around it. */
function attemptOf(spec: SpecElement, fields: StepFields): Element {
  const { finally: last = [], repeat, wait } = spec;
  const common = last.length === 0 ? fields : { ...fields, finally: last.map(taskOf) };
  if (repeat !== undefined) return { ...repeatOf(repeat), ...common };
  return wait === undefined ? celeryElementOf(spec, common) : { ...waitOf(wait, spec), ...common };
}

function repeatOf({ body, until, maxTimes, pause }: RepeatSpec) {
  return loopOf(elementOf(body), plainNumber(maxTimes), { kind: 'Repeat', pauseMs: msOfDuration(pause) ?? 0 }, until);
}

function loopOf(each: Element, passes: number, loop: Loop, until?: string) {
  const test = { kind: 'LoopTest' as const, ...plain, ...defined({ when: until }) };
  const over = { from: 'Range' as const, start: 0, stop: passes, step: 1 };
  return { kind: 'Map' as const, each, over, unpack: false, maxParallel: 1, loop: { ...loop, test } };
}

function waitOf(signal: string, { type, enum: choices, groups, verifiedOnly, keepSignal, waitLimit }: SpecElement) {
  const options = { type, enum: choices, groups, verifiedOnly, keepSignal, waitLimitMs: msOfDuration(waitLimit) };
  return { kind: 'Wait' as const, signal, ...defined(options) };
}

function celeryElementOf(spec: SpecElement, common: StepFields): Element {
  if (spec.chain !== undefined) return { kind: 'Chain', members: spec.chain.map(elementOf), ...common };
  if (spec.group !== undefined)
    return { kind: 'Group', members: spec.group.map(elementOf), ...failureLimitOf(spec), ...common };
  if (spec.chord !== undefined) {
    const { header, body } = spec.chord;
    return {
      kind: 'Chord',
      header: header.map(elementOf),
      body: elementOf(body),
      ...failureLimitOf(spec.chord),
      ...common,
    };
  }
  if (spec.map !== undefined) return { ...mapOf(spec.map), ...common };
  return { ...taskOf(spec), ...common };
}

function stepOf({ name, when, dependsOn }: SpecElement): Pick<Element, 'name' | 'when' | 'dependsOn'> {
  return {
    ...(name === undefined ? {} : { name }),
    ...(when === undefined ? {} : { when }),
    ...(dependsOn === undefined || dependsOn.length === 0 ? {} : { dependsOn }),
  };
}

function failureLimitOf({ maxFailures }: FailureLimit): FailureLimit {
  return defined({ maxFailures });
}

function mapOf(map: MapSpec) {
  return {
    kind: 'Map' as const,
    each: map.each === undefined ? taskOf(map) : elementOf(map.each),
    over: sourceOf(map),
    unpack: map.unpack ?? false,
    ...(map.chunk === undefined ? {} : { chunk: plainNumber(map.chunk) }),
    ...defined({ batch: map.batch, maxParallel: map.maxParallel }),
    ...failureLimitOf(map),
  };
}

function sourceOf({ over, range }: MapSpec): MapSource {
  if (isNamedResult(over)) return { from: 'Input', named: resultReferenceOf(over.$result) };
  if (over !== undefined) return { from: 'List', items: over.map(stringifyUnmarked) };
  if (range === undefined) return { from: 'Input' };
  if (typeof range !== 'object' || isRawNumber(range))
    return { from: 'Range', start: 0, stop: plainNumber(range), step: 1 };
  return {
    from: 'Range',
    start: plainNumber(range.start ?? 0),
    stop: plainNumber(range.stop),
    step: plainNumber(range.step ?? 1),
  };
}

function taskOf(signature: Readonly<Partial<StepSignature>>): TaskElement {
  const { task, args, kwargs, immutable } = signature;
  return {
    kind: 'Task',
    task: task ?? '',
    args: (args ?? []).map(argumentText),
    kwargs: kwargs === undefined ? noKwargs : argumentText(kwargs),
    immutable: immutable ?? false,
    onFailure: 'Fail',
    link: [],
    linkError: [],
    ...optionsOf(signature),
  };
}

function optionsOf(signature: Readonly<Partial<StepSignature>>): TaskOptions {
  const { queue, priority, countdown, eta, expires, retry, timeLimit, softTimeLimit, waitLimit, cache } = signature;
  return defined({
    queue,
    priority: priority === undefined ? undefined : plainNumber(priority),
    countdownMs: msOfDuration(countdown),
    etaMs: eta === undefined ? undefined : msOf(eta),
    expires: expires === undefined ? undefined : expiryOf(expires),
    retry: retry === undefined ? undefined : retryOf(retry),
    timeLimitMs: msOfDuration(timeLimit),
    softTimeLimitMs: msOfDuration(softTimeLimit),
    waitLimitMs: msOfDuration(waitLimit),
    cache: cache && policyOf(cache),
    stream: signature.stream === true || undefined,
    binary: signature.binary === true || undefined,
  });
}

function policyOf({ ttl, version = '', sameImage }: NonNullable<StepSignature['cache']>): CachePolicy {
  return { ttlMs: msOfDuration(ttl) ?? 0, version, ...defined({ sameImage }) };
}

function expiryOf(text: string): Expiry {
  const afterMs = parseDurationMs(text);
  return afterMs === undefined ? { atMs: msOf(text) } : { afterMs };
}

/** Converts the `retry` field of a spec, applying its defaults. */
export function retryOf(retry: NonNullable<Signature['retry']>): RetryPolicy {
  const { maxRetries, backoff, maxBackoff, jitter, for: exceptions, when, escalateTo, onLost } = retry;
  return {
    ...retryDefaults,
    ...defined({
      maxRetries: maxRetries === undefined ? undefined : plainNumber(maxRetries),
      backoffMs: msOfDuration(backoff),
      maxBackoffMs: msOfDuration(maxBackoff),
      jitter,
      for: exceptions,
      when,
      escalateTo,
      onLost,
    }),
  };
}

function msOfDuration(text: string | undefined): number | undefined {
  return text === undefined ? undefined : parseDurationMs(text);
}

/**
 * The JSON text of a task's argument. If it contains `{$result: name}`, a list of text fragments and references
 * instead, so that the engine can substitute the results later.
 */
export function argumentText(value: unknown): ArgumentText {
  if (findNamedResults(value).length === 0) return stringifyUnmarked(value);
  const parts: (string | ResultReference)[] = [];
  addValue(value, parts);
  return parts;
}

function addValue(value: unknown, parts: (string | ResultReference)[]): void {
  if (typeof value !== 'object' || value === null || isRawNumber(value) || markedNumberText(value) !== undefined) {
    addText(stringifyUnmarked(value), parts);
  } else if (Array.isArray(value)) {
    addText('[', parts);
    value.forEach((item: unknown, index) => {
      if (index > 0) addText(',', parts);
      addValue(item, parts);
    });
    addText(']', parts);
  } else addObject(value as Readonly<Record<string, unknown>>, parts);
}

function addObject(value: Readonly<Record<string, unknown>>, parts: (string | ResultReference)[]): void {
  const name = value[namedResultKey];
  if (typeof name === 'string') {
    parts.push(resultReferenceOf(name));
    return;
  }
  Object.entries(value).forEach(([key, item], index) => {
    addText(`${index === 0 ? '{' : ','}${stringifyJson(key)}:`, parts);
    addValue(item, parts);
  });
  addText(Object.keys(value).length === 0 ? '{}' : '}', parts);
}

/** Appends text, merging it with a preceding text fragment. */
function addText(text: JsonText | string, parts: (string | ResultReference)[]): void {
  const last = parts.at(-1);
  if (typeof last === 'string') parts[parts.length - 1] = last + text;
  else parts.push(text);
}
