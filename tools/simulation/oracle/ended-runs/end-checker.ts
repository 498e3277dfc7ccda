import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { distanceFromCurrentPass } from '#core/runs/workflow/state/passes.ts';
import { hasEnded, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { lateQueueMs } from '../../queue-names.ts';
import type { WorldContext } from '../../world-context.ts';
import { evaluationOf, stageOf, type WorldConditions } from './ended-run.ts';
import { checkRun, expectedStatusState } from './check-run.ts';
import type { WorkflowCase } from '../workflow-case.ts';

type CheckedWorld = Pick<WorldContext, 'oracle' | 'swarm' | 'faults' | 'home' | 'values'>;

/**
 * Checks an ended Workflow at the end of a simulated world. It finds the stored run, has it compared with the reference
 * model, and verifies that the status shows the right state. It allows for the faults that the world had.
 */
export class EndChecker {
  readonly #world: CheckedWorld;

  constructor(world: CheckedWorld) {
    this.#world = world;
  }

  /** Throws the first `Violation`. */
  async check(workflow: WorkflowCase): Promise<void> {
    const state = workflow.finished?.state ?? '';
    if (state === 'DataLost') this.#checkDataLost(workflow);
    else await this.#checkEnd(workflow, state);
  }

  async #checkEnd(workflow: WorkflowCase, state: string): Promise<void> {
    const found = await this.#runOf(workflow);
    if (found === undefined) {
      if (!this.#endedWithoutPermit(workflow, state)) this.#checkWithoutRun(workflow, state);
      return;
    }
    const stored = withDiscarded(workflow, await this.#world.values.filledIn(found.stored));
    const expected = checkRun({ workflow, ...found, stored, ...this.#conditionsOf(workflow) });
    const why = (): string => `${workflow.key} ended as ${state} and should as ${expected}`;
    const allowed = { EitherEnd: this.#wasSeenBeforeLoss(workflow, state) };
    this.#world.oracle.findings.assert('P4', state === expected, why, allowed);
  }

  /** A checkpoint that fits must be in the status, so a missing one does not in itself excuse `DataLost`. */
  #checkDataLost({ key, losses, wasMissed }: WorkflowCase): void {
    const { oracle, swarm } = this.#world;
    const isLost = losses > 0 && wasMissed;
    const why = (): string =>
      `${key} ended as DataLost, though ${isLost ? 'its checkpoint fits' : 'the operator or Redis still had its run'}`;
    oracle.findings.assert('P1', false, why, { NoCheckpointLeft: isLost && swarm.hasNoCheckpoints === true });
  }

  #endedWithoutPermit({ sent, cancelRequestedAtMs }: WorkflowCase, state: string): boolean {
    const isTurnedAway = state === 'Skipped' || (state === 'Cancelled' && cancelRequestedAtMs < Infinity);
    return this.#world.swarm.maxRunning !== undefined && isTurnedAway && sent.length === 0;
  }

  /** A Workflow has no run if it has no tasks, or if it was stopped before a queue accepted its first task. */
  #checkWithoutRun({ key, tasks, sent, cancelRequestedAtMs, deadlineMs }: WorkflowCase, state: string): void {
    const { oracle, swarm } = this.#world;
    const isStopped =
      (state === 'Cancelled' && cancelRequestedAtMs < Infinity) ||
      (state === 'DeadlineExceeded' && deadlineMs !== undefined);
    oracle.findings.assert('P1', tasks.size === 0, () => `${key} ended as ${state} and has no run`, {
      EndedUnbegun: isStopped && swarm.queueComesLate && sent.length === 0,
    });
  }

  /**
   * Whether the status may show an earlier end. A leader saw the run end, but could not write its status for a while.
   * Meanwhile Redis lost data, and a second leader ran tasks again, with another outcome. The first leader may still
   * write what it saw.
   */
  #wasSeenBeforeLoss(workflow: WorkflowCase, state: string): boolean {
    const stored = workflow.endedBeforeLoss;
    if (stored === undefined || !workflow.wasRestoredAmongLeaders) return false;
    return state === expectedStatusState(stored, evaluationOf({ workflow, stored }).states[0]);
  }

  #conditionsOf(workflow: WorkflowCase): WorldConditions {
    const { oracle, swarm, faults } = this.#world;
    return {
      aftermath: oracle.aftermath,
      hasOutbox: swarm.isElsewhere,
      losses: wasOverBeforeLoss(workflow) ? 0 : workflow.losses,
      latencyMs: swarm.latencyMs,
      slowCallsAtMs: faults.injected.flatMap(({ key, atMs }) => (key.startsWith('Slow@') ? [atMs] : [])),
      lostCalls: faults.windows.filter(({ key }) => /^(Answer|Request)Lost@operator/.test(key)),
      queuesKnownAtMs: Math.max(swarm.queueComesLate ? lateQueueMs : 0, swarm.escalation?.comesAtMs ?? 0) || -Infinity,
      cases: oracle.cases,
      findings: oracle.findings,
    };
  }

  async #runOf(workflow: WorkflowCase) {
    const { oracle, home, faults } = this.#world;
    const run = oracle.keyOf(workflow.uid);
    if (run === undefined) return undefined;
    const stored = this.#runToCheck(workflow, await home.data.runs.read(run));
    if (stored === undefined || this.#isUnbegun(workflow, stored)) return undefined;
    const hasLostValues = faults.windows.some(
      ({ kind, fromMs }) => kind === 'ValuesLost' && workflow.lossesAtMs.includes(fromMs),
    );
    const isInMemory = hasLostValues && [...workflow.lastRetained.keys()].some((at) => !stored.kept.has(at));
    const mayRemember = oracle.findings.excuses('P4', { ResultOnlyInMemory: isInMemory });
    return {
      run,
      stored: mayRemember ? { ...stored, kept: new Map([...workflow.lastRetained, ...stored.kept]) } : stored,
    };
  }

  /**
   * Returns the run in Redis. If that is no longer the run whose end the status showed, returns the run as it was at
   * that end.
   */
  #runToCheck(workflow: WorkflowCase, current: StoredRun | undefined): StoredRun | undefined {
    const { oracle } = this.#world;
    if (current !== undefined && isStillComplete(workflow, current)) return current;
    if (!oracle.findings.excuses('P4', { LostAfterEnd: workflow.losses > 0 })) return current;
    const stored = workflow.storedAtEnd ?? current;
    if (stored === undefined || stageOf(workflow, stored) === 'Ended') return stored;
    // A second leader was still running it again after a data loss, so the status shows the end from before the loss.
    const { endedBeforeLoss } = workflow;
    const isEarlierEnd = endedBeforeLoss !== undefined && workflow.wasRestoredAmongLeaders;
    return oracle.findings.excuses('P4', { EitherEnd: isEarlierEnd }) ? endedBeforeLoss : stored;
  }

  /**
   * Whether the run was begun by an operator that did not know yet that the Workflow had already ended. Such an
   * operator sends nothing until the status names the run.
   */
  #isUnbegun(workflow: WorkflowCase, stored: StoredRun): boolean {
    const { queueComesLate, maxRunning } = this.#world.swarm;
    if ((!queueComesLate && maxRunning === undefined) || workflow.sent.length > 0) return false;
    // A run without tasks has ended as soon as it is begun.
    return stageOf(workflow, stored) !== 'Ended' || workflow.begunAtMs > (workflow.finished?.atMs ?? Infinity);
  }
}

/** Whether Redis lost data only after the status showed the end, and nothing of the run was restored or sent since. */
function wasOverBeforeLoss({ finished, lossesWhenRestored, sent }: WorkflowCase): boolean {
  return finished?.losses === 0 && lossesWhenRestored === undefined && sent.every(({ losses }) => losses === 0);
}

/** Whether the run has ended, and has not lost any retained results since. */
function isStillComplete(workflow: WorkflowCase, current: StoredRun): boolean {
  return stageOf(workflow, current) === 'Ended' && current.kept.size >= (workflow.storedAtEnd?.kept.size ?? 0);
}

/** Puts back what loops have discarded, because the reference model follows the values through all passes. */
function withDiscarded({ plan, lastRetained }: WorkflowCase, stored: StoredRun): StoredRun {
  if (plan.hasLoops !== true) return stored;
  const isPast = (at: number): boolean =>
    hasEnded(slotStateAt(stored.slots, at)) &&
    distanceFromCurrentPass(plan, stored, stepMemberOfSlot(stored.maps, at)) < 0;
  return { ...stored, kept: new Map([...[...lastRetained].filter(([at]) => isPast(at)), ...stored.kept]) };
}
