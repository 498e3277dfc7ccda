// Two-level fair scheduling for one queue and priority: permits (each the right to publish one message) are divided
// equally among teams, and then equally among the runs of each team.
import { shareFairly } from '#core/runs/workflow/decide/backpressure.ts';
import { heldBy, type Bid, type RunUsage, type Team } from './bid.ts';
import { RoundRobin } from './round-robin.ts';

/** Maximum number of teams, and of runs per team, that are compared at a time. The others are served later. */
const MAX_COMPARED = 64;

/** The runs that wait for permits, in round-robin order by team. */
export class FairScheduler {
  readonly #teams = new RoundRobin<Team>();
  readonly #bids = new Map<Team, RoundRobin<Bid>>();

  get isEmpty(): boolean {
    return this.#bids.size === 0;
  }

  /** Adds a run. One that is already here keeps its position. */
  join(bid: Bid): void {
    const { team } = bid.part;
    const bids = this.#bids.get(team) ?? new RoundRobin<Bid>();
    this.#bids.set(team, bids);
    this.#teams.join(team);
    bids.join(bid);
  }

  leave(bid: Bid): void {
    const { team } = bid.part;
    const bids = this.#bids.get(team);
    bids?.leave(bid);
    if (bids?.size !== 0) return;
    this.#bids.delete(team);
    this.#teams.leave(team);
  }

  /**
   * Divides permits among the next teams and runs in round-robin order, and marks them as served. `mayHave` restricts
   * which runs are eligible (default: all).
   */
  distribute(
    permits: number,
    mayHave = (_part: RunUsage): boolean => true,
  ): readonly (readonly [bid: Bid, share: number])[] {
    const wantedBy = ({ wanted, allotted, part }: Bid): number => (mayHave(part) ? wanted - allotted : 0);
    const maxCompared = Math.max(permits, MAX_COMPARED);
    const teams = this.#teams
      .first(maxCompared)
      .map((team) => ({ team, bids: this.#bids.get(team)?.first(maxCompared) ?? [] }));
    const claims = teams.map(({ team, bids }) => ({
      held: team.held,
      wanted: bids.reduce((sum, bid) => sum + wantedBy(bid), 0),
    }));
    const ofTeams = shareFairly(permits, claims);
    return teams.flatMap(({ team, bids }, at) => {
      const ofTeam = ofTeams[at] ?? 0;
      if (ofTeam === 0) return [];
      this.#teams.serve(team);
      const permitCounts = shareFairly(
        ofTeam,
        bids.map((bid) => ({ held: heldBy(bid.part), wanted: wantedBy(bid) })),
      );
      const served = bids.flatMap((bid, index) => {
        const permitCount = permitCounts[index] ?? 0;
        return permitCount === 0 ? [] : [[bid, permitCount] as const];
      });
      for (const [bid] of served) this.serve(bid);
      return served;
    });
  }

  /** Marks a run as served. */
  serve(bid: Bid): void {
    this.#bids.get(bid.part.team)?.serve(bid);
  }
}
