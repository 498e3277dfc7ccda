// Builds the message of `arpeggio check --app` for a step whose arguments do not match the signature of its Python
// task.
import { nearestWord } from '#core/base/nearest-word.ts';
import type { Finding } from '../manifest/finding.ts';
import type { SignatureMismatch } from './inspect-app.ts';
import type { CallShape, PrependedArgument } from './call-shapes.ts';
import type { ManifestStep } from './manifest-steps.ts';

/** For each kind of prepended argument: its placeholder in the printed call, and the sentence that explains it. */
const prependedDescriptions: Readonly<Record<PrependedArgument, readonly [shown: string, explained: string]>> = {
  Nothing: ['', 'no result is passed before args here'],
  Result: ['<result>', 'the result of the previous step is passed as the first argument'],
  Results: ['<results>', 'the results of the previous steps are passed as the first argument, in one list'],
  Item: ['<item>', 'the item of the map is passed as the first argument'],
  Batch: ['<items>', 'the items of the batch are passed as the first argument, in one list'],
  Unpacked: ['<entry>', 'unpack passes the entries of an item as the first arguments'],
  Outcome: ['<outcome>', 'a finally task receives {state, reason, failed} as its first argument'],
  Failure: [
    '<task id>',
    'an errback receives (request, exc, traceback) as its first arguments, or only the task id if it is bound or ' +
      'has one parameter',
  ],
};

const maxArgumentsShown = 6;

/** Says what is passed before the `args` of a step. */
export function explainPrepended(front: PrependedArgument): string {
  return prependedDescriptions[front][1];
}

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
  const explained = explainPrepended(front);
  const isOfMap = step.input.from === 'Item';
  if (step.immutable && fitsWith.includes(1) && (step.input.from !== 'Nothing' || step.role === 'Finally'))
    return 'immutable: true omits the first argument, which the task needs, so remove it';
  if (fitsWith.includes(0) && !isOfMap) return `${explained}: set immutable: true to omit that`;
  return `${explained}: change args or kwargs, or the function`;
}
