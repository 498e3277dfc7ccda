import type { StoredRun } from '#core/workflow/state/advance.ts';
import type { FaultKind } from '../kernel/faults.ts';
import type { Surroundings } from '../surroundings.ts';
import { evaluationOf, stageOf, type Circumstances } from './ended-run.ts';
import { judgeRun, shownState } from './judge-run.ts';
import { Violation } from './violation.ts';
import type { WorkflowCase } from './workflow-case.ts';

/** Faults after which a task may never answer, though it ran. */
const losing: readonly FaultKind[] = [
  'WorkerDies',
  'WorkerHangs',
  'WorkerThoughtDead',
  'MessageVanishes',
  'ResultVanishes',
  'Redis',
  'RequestLost',
  'AnswerLost',
  'Slow',
] as readonly string[] as readonly FaultKind[];

type JudgedWorld = Pick<Surroundings, 'oracle' | 'swarm' | 'faults' | 'home'> & {
  readonly options: { readonly effects?: unknown };
};

/** Compares the end that a Workflow's status shows with its run, by what went wrong in its world. */
export class EndJudge {
  readonly #world: JudgedWorld;

  constructor(world: JudgedWorld) {
    this.#world = world;
  }

  /** Throws the `Violation` that was found. */
  async judge(workflow: WorkflowCase): Promise<void> {
    const state = workflow.finished?.state ?? '';
    const { hasLostData } = this.#world.oracle;
    const found = await this.#runOf(workflow);
    // Only what forgets may make a run be forgotten.
    if (hasLostData && (state === 'DataLost' || found === undefined)) return;
    if (found === undefined) {
      judgeWithoutRun(workflow, state, this.#world.swarm.queueComesLate);
      return;
    }
    const expected = judgeRun({ workflow, ...found, ...this.#circumstancesOf(workflow) });
    if (state === expected || this.#wasSeenBeforeLoss(workflow, state)) return;
    throw new Violation('P4', `${workflow.key} ended as ${state} and should as ${expected}`);
  }

  /**
   * A leader saw the run end, and could not write its status for a while. Meanwhile Redis lost data, and a second leader
   * ran tasks again, with another outcome. The first one may still tell what it saw.
   */
  #wasSeenBeforeLoss(workflow: WorkflowCase, state: string): boolean {
    const stored = workflow.endedBeforeLoss;
    if (stored === undefined || !this.#struck(['TwoLeaders'])) return false;
    return state === shownState(stored, evaluationOf({ workflow, stored }).states[0]);
  }

  #circumstancesOf({ wasSuspended, canvas }: WorkflowCase): Circumstances {
    const { isElsewhere, queueComesLate, latencyMs, size } = this.#world.swarm;
    const { losses, hasLostData, firstFullAtMs } = this.#world.oracle;
    const isHeld = wasSuspended || canvas.maxParallel !== undefined || size.wide > 0 || this.#isQueueSlow;
    return {
      mayLose: this.#struck(losing),
      mayRepeat: isElsewhere || this.#struck(['MessageRepeated']) || hasLostData,
      losses,
      latencyMs,
      firstFullAtMs,
      slowCallsAtMs: this.#world.faults.struck.flatMap(({ key, atMs }) => (key.startsWith('Slow@') ? [atMs] : [])),
      // Whoever watches every call may crash its caller.
      isPrompt: !queueComesLate && !isHeld && this.#world.options.effects === undefined,
    };
  }

  /** A queue may take no more for a time, however few tasks there are. */
  get #isQueueSlow(): boolean {
    const { escalation, pool } = this.#world.swarm;
    if (escalation !== undefined && escalation.pausedUntilMs + escalation.comesAtMs > 0) return true;
    return pool?.limits !== undefined || pool?.pause !== undefined;
  }

  /** What is lost of a run after it has ended nobody misses: it is then judged as it stood when its end was shown. */
  async #runOf(workflow: WorkflowCase) {
    const run = this.#world.oracle.keyOf(workflow.uid);
    const held = run === undefined ? undefined : await this.#world.home.data.runs.read(run);
    const isWhole = held === undefined || !this.#mayBeAnother(workflow, held) || isStillWhole(workflow, held);
    const stored = isWhole ? held : this.#whenShown(workflow, held);
    if (run === undefined || stored === undefined || this.#isUnbegun(workflow, stored)) return undefined;
    // An operator goes on with what it remembers.
    const kept = this.#struck(['ValuesLost']) ? new Map([...workflow.keptEver, ...stored.kept]) : stored.kept;
    return { run, stored: { ...stored, kept } };
  }

  /** If a second leader was still running it again after a loss, the end that was shown is the one before the loss. */
  #whenShown(workflow: WorkflowCase, held: StoredRun): StoredRun {
    const stored = workflow.storedAtEnd ?? held;
    const isRunAgain = this.#struck(['TwoLeaders']) && stageOf(workflow, stored) !== 'Ended';
    return isRunAgain ? (workflow.endedBeforeLoss ?? stored) : stored;
  }

  /** Begun by an operator that did not know yet of its end without a beginning: it sends nothing before status tells of the run. */
  #isUnbegun(workflow: WorkflowCase, stored: StoredRun): boolean {
    if (!this.#world.swarm.queueComesLate || workflow.sent.length > 0) return false;
    // A run without tasks has ended as soon as it is begun.
    return stageOf(workflow, stored) !== 'Ended' || workflow.begunAtMs > (workflow.finished?.atMs ?? Infinity);
  }

  /** Redis forgot something of it; or a further round began, and a cancel was heard before anything of it was sent. */
  #mayBeAnother({ cancelAskedAtMs, sent }: WorkflowCase, { head: { round } }: StoredRun): boolean {
    const isInVain = cancelAskedAtMs < Infinity && round > 0 && sent.every((each) => each.round < round);
    return this.#world.oracle.hasLostData || isInVain;
  }

  /** Whether any of these kinds has struck. */
  #struck(kinds: readonly FaultKind[]): boolean {
    return this.#world.faults.struck.some(({ key }) => kinds.some((kind) => key.startsWith(kind)));
  }
}

/** It ended, and has not lost since what it kept. */
function isStillWhole(workflow: WorkflowCase, held: StoredRun): boolean {
  return stageOf(workflow, held) === 'Ended' && held.kept.size >= (workflow.storedAtEnd?.kept.size ?? 0);
}

/** A Workflow without tasks ends at once, and has no run; nor has one that was stopped before a queue took its first task. */
function judgeWithoutRun(workflow: WorkflowCase, state: string, queueComesLate: boolean): void {
  const { key, tasks, sent, cancelAskedAtMs, deadlineMs } = workflow;
  const isStopped =
    (state === 'Cancelled' && cancelAskedAtMs < Infinity) || (state === 'DeadlineExceeded' && deadlineMs !== undefined);
  if (isStopped && queueComesLate && sent.length === 0) return;
  if (tasks.size > 0) throw new Violation('P1', `${key} ended as ${state} and has no run`);
}
