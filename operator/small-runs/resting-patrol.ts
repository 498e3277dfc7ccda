import { mayHaveEnded } from '#core/celery/result-meta.ts';
import type { Host } from '../runs/guest-runs.ts';
import type { WatchedDriver } from '../runs/run/driven-run.ts';
import { byQueue, outstandingOf, type Outstanding } from '../runs/run/outstanding.ts';
import type { SmallRoll } from './small-roll.ts';
import type { SmallRun } from './small-run.ts';

const runsAtOnce = 500;

/**
 * Looks after tasks that a worker has put off until a retry. When a service is down, every run may have one, and a sweep
 * cannot look at them all. So it gets only those whose message is not where it should be. The patrol finds them, in turns.
 */
export class RestingPatrol {
  /** The runs that each sweep looks at until they have news. */
  readonly suspects = new Set<SmallRun>();
  readonly #host: Pick<Host, 'broker' | 'results'>;
  readonly #roll: Pick<SmallRoll, 'resting' | 'rest'>;
  /** How many runs are still to be looked at without a pause. */
  #left = 0;
  #isWalking = false;

  constructor(host: Pick<Host, 'broker' | 'results'>, roll: Pick<SmallRoll, 'resting' | 'rest'>) {
    [this.#host, this.#roll] = [host, roll];
  }

  /** Looks at the next few runs, or at all. Never rejects: after a failure the next call goes on. */
  async walk(which: 'Some' | 'All'): Promise<void> {
    const { resting } = this.#roll;
    this.#left = Math.min(resting.size, Math.max(this.#left, which === 'All' ? Infinity : runsAtOnce));
    if (this.#isWalking) return;
    this.#isWalking = true;
    while (this.#left > 0 && resting.size > 0 && (await this.#visit(this.#next()))) this.#left -= runsAtOnce;
    this.#isWalking = false;
  }

  /** Moves them to the end of the line. */
  #next(): readonly SmallRun[] {
    const { resting } = this.#roll;
    const runs: SmallRun[] = [];
    for (const run of resting) if (runs.push(run) === runsAtOnce) break;
    for (const run of runs) if (resting.delete(run)) resting.add(run);
    return runs;
  }

  async #visit(runs: readonly SmallRun[]): Promise<boolean> {
    const suspects = new Set<WatchedDriver>();
    try {
      for (const [queue, sent] of byQueue(runs.flatMap((run) => outstandingOf(run))))
        for (const { driver } of await this.#doubtful(queue, sent)) suspects.add(driver);
    } catch {
      return false;
    }
    for (const run of runs) {
      if (suspects.has(run) && this.#roll.resting.has(run)) this.suspects.add(run);
      else this.suspects.delete(run);
      this.#roll.rest(run);
    }
    return true;
  }

  /** The attempts that have no message, have ended unheard, or were revoked. */
  async #doubtful(queue: string, sent: readonly Outstanding[]): Promise<readonly Outstanding[]> {
    const { broker, results } = this.#host;
    const present = await broker.find(queue, new Set(sent.map(({ messageId }) => messageId)));
    const glances = await results.glance(sent.map(({ id }) => id));
    return sent.filter((each, at) => {
      const hasEnded = glances[at] !== undefined && mayHaveEnded(glances[at].head);
      return hasEnded || !present.has(each.messageId) || each.driver.run.given.revokeOf(each) !== undefined;
    });
  }
}
