import { Redis } from 'ioredis';
import { current, task } from 'arpeggio';

/** The tasks of `celery/recording.py` in TypeScript. They note every call of theirs in the same place. */

const notes = new Redis(process.env['ARPEGGIO_RESULTS_URL']!);

interface Named {
  /** `<run>/<name>` */
  readonly at: string;
  readonly gives?: { readonly value: unknown };
}

/** Notes a call. Named arguments come last, as one object. */
async function note(args: readonly unknown[], what: object): Promise<Named> {
  const named = args.at(-1) as Named;
  const [run, at] = named.at.split('/');
  await notes.rpush(`test:calls:${run}`, JSON.stringify({ at, args: args.slice(0, -1), ...what }));
  return named;
}

export const succeed = task({ inline: true }, async (...args: unknown[]) => {
  const { at, gives } = await note(args, { id: current().request.id });
  return gives === undefined ? at.split('/')[1] : gives.value;
});

export const fail = task({ inline: true }, async (...args: unknown[]) => {
  const { at } = await note(args, { id: current().request.id });
  throw new RangeError(at.split('/')[1]);
});

interface Failed {
  readonly kwargs?: { readonly at?: string };
}

export const told = task(
  { inline: true },
  async (request: Failed, _exception: unknown, _traceback: unknown, ...args: unknown[]) => {
    await note(args, { failed: request.kwargs?.at?.split('/')[1] ?? null });
  },
);
