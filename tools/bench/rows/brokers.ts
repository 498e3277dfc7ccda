import type { BenchOptions } from '../bench-options.ts';
import { chordOf } from '../canvases.ts';
import { drained } from '../drained.ts';
import { withArpeggioOn, withCeleryOn, type BrokerName, type PeerPlace, type Place } from '../on-broker.ts';
import { median } from '../percentile.ts';
import type { Row, Values } from '../row.ts';

const length = 10;
const chains = 40;
const warmUps = 10;
const chords = 3;

/** When each task of a chain began and ended, by the clock that all processes share. */
type Stamps = readonly (readonly [began: number, ended: number])[];

/** The same canvases on one broker: that of Arpeggio, and that of native Celery. */
export function brokerRow(broker: BrokerName): Row {
  return {
    id: broker.toLowerCase(),
    figures: (options) => [
      {
        key: 'chain',
        what: `${broker}: chain of 10, first task begins → last task ends`,
        unit: 'ms',
        better: 'Lower',
      },
      {
        key: 'chord',
        what: `${broker}: chord of ${membersOf(options).toLocaleString('en-US')} no-ops, submitted → seen as finished`,
        unit: 's',
        better: 'Lower',
      },
      {
        key: 'plain',
        what: `${broker}: plain tasks through one worker, messages there beforehand`,
        unit: '/s',
        better: 'Higher',
      },
    ],
    ours: (bench) => withArpeggioOn(broker, bench, (place) => ourValues(place, membersOf(bench.options))),
    peer: (peer) => withCeleryOn(broker, peer, (place) => peerValues(place, membersOf(peer.options))),
  };
}

/** Members of the chord on both sides. */
function membersOf({ celeryMembers }: BenchOptions): number {
  return Math.min(1000, celeryMembers);
}

async function ourValues({ feed, queue }: Place, members: number): Promise<Values> {
  const chain = Array.from({ length }, () => ({ task: 'stamp' }));
  const chainMs: number[] = [];
  for (let index = 0; index < warmUps + chains; index += 1) {
    const { status } = await feed.run(`broker-chain-${index}`, { chain });
    if (index >= warmUps) chainMs.push(spanOf(status.result as Stamps));
  }
  const chordMs: number[] = [];
  for (let index = 0; index <= chords; index += 1) {
    const { sentToEndMs } = await feed.run(`broker-chord-${index}`, chordOf(members));
    if (index > 0) chordMs.push(sentToEndMs);
  }
  await drained(queue, 'noop', members);
  const plain = await drained(queue, 'noop', members * 10);
  return { chain: median(chainMs), chord: median(chordMs) / 1000, plain };
}

async function peerValues({ peer, queue }: PeerPlace, members: number): Promise<Values> {
  await peer.drive('spans', warmUps, length);
  const { spans } = await peer.drive<{ spans: number[] }>('spans', chains, length);
  const chordMs: number[] = [];
  for (let index = 0; index < chords; index += 1) {
    chordMs.push((await peer.drive<{ ms: number }>('chords', members)).ms);
  }
  await drained(queue, 'noop', Math.ceil(members / 3));
  return { chain: median(spans), chord: median(chordMs) / 1000, plain: await drained(queue, 'noop', members * 3) };
}

function spanOf(stamps: Stamps): number {
  return (stamps.at(-1)?.[1] ?? Number.NaN) - (stamps[0]?.[0] ?? Number.NaN);
}
