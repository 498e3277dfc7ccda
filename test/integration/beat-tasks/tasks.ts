import { task } from 'arpeggio';

export const add = task({ name: 'tasks.add' }, (_x: number, _y: number): never => {
  throw new RangeError('no such shop');
});
