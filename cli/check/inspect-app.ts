// Inspects a Celery app for `arpeggio check --app`. A Python subprocess imports the app, lists its tasks with their
// routes, and reports which calls do not match the signature of their task. It runs no task.
import type { ReportedRoute } from '#core/runs/from-celery/app/declared-options.ts';
import type { PythonTarget } from '../local/python/select-python.ts';
import { PythonProgram } from '../local/python/python-program.ts';
import type { CallShape } from './call-shapes.ts';

/** A call that `python/arpeggio_local/call_check.py` checks against the signature of its task. */
export interface CallToCheck extends CallShape {
  readonly task: string;
}

/** Why a call does not match the signature of its task. */
export interface SignatureMismatch {
  /** The parameters of the function, without annotations and the values of defaults: `image, width=…`. */
  readonly parameters: string;
  /** Python's error message. */
  readonly problem: string;
  /** A keyword argument of the call that the function does not accept, and those that it accepts. */
  readonly unknown?: { readonly keyword: string; readonly known: readonly string[] };
  /** The number of arguments that the engine prepends. For an errback it depends on the task's signature. */
  readonly inFront: number;
  /** The numbers of prepended arguments, out of 0 and 1, with which the call would match. */
  readonly fitsWith: readonly number[];
  /**
   * The mismatch is uncertain: a decorator or base class may change the arguments, and its code does not show whether
   * it does.
   */
  readonly isDoubtful: boolean;
}

export interface AppInspection {
  /** The route of every task of the app. Celery's built-in tasks have no route. */
  readonly tasks: Readonly<Record<string, ReportedRoute>>;
  /** One entry for each call: null if the call matches, or if the app lacks the task. */
  readonly misfits: readonly (SignatureMismatch | null)[];
}

/** Imports the app in a subprocess and checks the calls. Throws `Unusable`. */
export async function inspectApp(choice: PythonTarget, calls: readonly CallToCheck[]): Promise<AppInspection> {
  const module = 'arpeggio_local.call_check';
  const program = await PythonProgram.start<AppInspection>({ choice, module, answers: { calls: () => calls } });
  await program.close();
  return program.ready;
}
