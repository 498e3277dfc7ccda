// Builds the message of `arpeggio check --app` for a step whose arguments do not match the signature of its Python
// task.
import { nearestWord } from '#core/base/nearest-word.ts';
import type { Finding } from '../manifest/finding.ts';
import type { SignatureMismatch } from './inspect-app.ts';
import type { CallShape, PrependedArgument } from './call-shapes.ts';
import type { ManifestStep } from './manifest-steps.ts';

/** For each kind of prepended argument: its placeholder in the printed call, and the sentence that explains it. */
const prependedDescriptions: Readonly<Record<PrependedArgument, readonly [shown: string, explained: string]>> = {
  Nothing: ['', 'no result comes before args here'],
  Result: ['<result>', 'the result of the step before comes first'],
  Results: ['<results>', 'the results of the steps before come first, as one list'],
  Item: ['<item>', 'the item of the map comes first'],
  Batch: ['<items>', 'the items of the batch come first, as one list'],
  Unpacked: ['<entry>', 'unpack puts the entries of an item first'],
  Outcome: ['<outcome>', 'a task of finally gets {state, reason, failed} first'],
  Failure: ['<task id>', 'an errback gets (request, exc, traceback) first, or only the id if it is bound or takes one'],
};

const maxArgumentsShown = 6;

/** Says how the task would be called, why that fails, and what to change. */
export function signatureMismatchFinding(
  written: ManifestStep,
  shape: CallShape,
  mismatch: SignatureMismatch,
): Finding {
  const { task } = written.step;
  const { parameters, problem, unknown, isDoubtful } = mismatch;
  const doubt = isDoubtful ? ', unless a decorator or its class changes the arguments' : '';
  const severity = isDoubtful ? 'warning' : 'error';
  if (unknown === undefined) {
    const what = `${task}(${parameters}) would be called with (${formatCall(shape, mismatch)}): ${problem}${doubt}`;
    return written.finding({ severity, message: `${what}; ${adviceFor(written, shape, mismatch)}` });
  }
  const near = nearestWord(unknown.keyword, unknown.known);
  const what = `${task}(${parameters}) takes no keyword argument ${unknown.keyword}${doubt}`;
  const advice = near === undefined ? 'remove it, or add it to the function' : `did you mean ${near}?`;
  return written.finding({ severity, message: `${what}; ${advice}` }, '.kwargs');
}

function formatCall({ front, args, keywords, isOpen }: CallShape, { inFront }: SignatureMismatch): string {
  const isWholeFailure = front === 'Failure' && inFront > 1;
  const first = isWholeFailure
    ? ['<request>', '<exc>', '<traceback>']
    : Array<string>(inFront).fill(prependedDescriptions[front][0]);
  const all = [...first, ...Array.from({ length: args }, (_, at) => `args[${at}]`)];
  const positional =
    all.length > maxArgumentsShown
      ? [...all.slice(0, maxArgumentsShown), `${all.length - maxArgumentsShown} more`]
      : all;
  return [...positional, ...keywords.map((name) => `${name}=…`), ...(isOpen ? ['…'] : [])].join(', ');
}

function adviceFor({ step }: ManifestStep, { front }: CallShape, { fitsWith }: SignatureMismatch): string {
  const [, explained] = prependedDescriptions[front];
  const isOfMap = step.input.from === 'Item';
  if (step.immutable && fitsWith.includes(1) && (step.input.from !== 'Nothing' || step.role === 'Finally'))
    return 'immutable: true leaves out what would come first, so remove it';
  if (fitsWith.includes(0) && !isOfMap) return `${explained}: write immutable: true to leave that out`;
  return `${explained}: change args or kwargs, or the function`;
}
