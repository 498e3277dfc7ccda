import { expect, test } from 'vitest';
import { Window } from '#operator/runs/window/window.ts';
import { Places, type Place } from '#operator/small-runs/places.ts';
import { HandClock } from '../../../support/hand-clock.ts';

interface Run {
  readonly name: number;
  places: readonly Place[];
}

/** So many messages go into a queue without workers. */
const room = 64;

function open(ledger = new Map<string, number>()) {
  const window = new Window({ clock: new HandClock(), capacityOf: () => undefined, onRoom: () => undefined });
  const places = new Places<Run>(window, ledger);
  const runs: Run[] = [];
  const add = (count: number, ...at: readonly Place[]): void => {
    for (let made = 0; made < count; made += 1) {
      runs.push({ name: runs.length, places: [] });
      places.move(runs.at(-1)!, at);
    }
  };
  /** Sends what the window allows, and names the run of each message. */
  const send = (most = 1_000): number[] => {
    const names = places.grants(most).flatMap(({ run, place, count }) => {
      let left = count;
      places.move(
        run,
        run.places.map((each) => (each === place && (left -= 1) >= 0 ? places.at('Sent', place.queue) : each)),
      );
      return Array.from({ length: count }, () => run.name);
    });
    places.giveBackUnused();
    return names;
  };
  return { window, places, runs, add, send, held: places.at('Held', 'q', 9) };
}

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at);

test('runs send in the order in which they became due, and the next ones when others have ended', () => {
  const { places, runs, add, send, held } = open();
  add(100, held);
  // A turn that changes nothing costs a run its position neither.
  places.move(runs[0]!, [held]);
  expect([send(10), send(), send()]).toEqual([range(0, 10), range(10, room), []]);
  for (const run of runs.slice(0, 3)) places.move(run, []);
  expect(send()).toEqual(range(room, room + 3));
});

test('a run that may send only some of its tasks stays the first in its line', () => {
  const { add, send, held } = open();
  add(2, held, held, held);
  expect([send(2), send(2)]).toEqual([
    [0, 0],
    [0, 1],
  ]);
});

test('a full queue holds up no other, and a higher priority gets the next place', () => {
  const { places, runs, add, send } = open();
  add(room + 1, places.at('Held', 'q', 3));
  send();
  add(1, places.at('Held', 'q', 9));
  add(1, places.at('Held', 'other', 9));
  expect(send()).toEqual([room + 2]);
  places.move(runs[0]!, []);
  expect(send()).toEqual([room + 1]);
});

test('what an earlier leader has sent fills the window, and what rests or is scheduled does not', () => {
  const { places, add, send, held } = open();
  add(room - 2, places.at('Sent', 'q'));
  add(100, places.at('Resting', 'q'), places.at('Scheduled', 'q'));
  add(5, held);
  expect(send()).toHaveLength(2);
  expect(places.scheduled()).toEqual(new Map([['q', 100]]));
});

test('places that were granted and not used are granted again', () => {
  const { places, add, send, held } = open();
  add(room, held);
  expect(places.grants(1_000)).toHaveLength(room);
  places.giveBackUnused();
  expect(send()).toEqual(range(0, room));
});

test('the ledger gets each change once, and loses what an earlier leader has left in it', () => {
  const { places, add, send, held } = open(new Map(Object.entries({ gone: 7, q: room + 3 })));
  add(room + 2, held);
  add(1, places.at('Held', 'q', 0));
  expect(places.ledgerChanges()).toEqual([['gone', 0]]);
  send();
  expect([places.ledgerChanges(), places.ledgerChanges()]).toEqual([[['q', 3]], []]);
});

test('after the close the window holds nothing back for small runs', () => {
  const { window, places, add, send, held } = open();
  add(room + 3, held);
  send();
  expect(window.heldBack()).toEqual(new Map([['q', 3]]));
  places.close();
  expect(window.heldBack()).toEqual(new Map());
});
