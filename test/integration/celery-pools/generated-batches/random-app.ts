// Generates an app with one `BatchTask`, and its calls, from a seed. `generated_app.py` builds the task from this
// description. Each call must end the same way on a plain Celery worker however the processes are scheduled, so
// the generator leaves out the combinations that Celery itself decides by a race.
import { SeededRandom } from '../../../../tools/simulation/kernel/seeded-random.ts';

export type PoolType = 'prefork' | 'threads' | 'gevent' | 'solo';

/** What `generated_app.py` does with an item. */
export const behaviours = [
  ...['succeeds', 'raises', 'raisesAlike', 'returnsError', 'returnsUnserializable', 'returnsNothing'],
  ...['retries', 'retriesWithNewItem', 'raisesRetryable', 'returnsRetryable'],
  ...['rejects', 'requeuesOnce', 'ignores', 'storesOwnState', 'replaces'],
  ...['isRefused', 'isIgnored', 'isPostponed', 'isRevoked'],
  ...['exits', 'isKilled', 'exitsOnce', 'hangs', 'catchesLimit', 'isTerminated', 'catchesTerminate'],
] as const;
type Behaviour = (typeof behaviours)[number];

export interface Call {
  readonly id: string;
  does: Behaviour;
  /** How many attempts of a retrying item ask for a retry. */
  readonly retries: number;
  /** The header `tenant`. */
  readonly tenant: string;
  /** A further argument. */
  readonly model: string;
  readonly isByKeyword: boolean;
}

const hookNames = ['before_start', 'on_success', 'on_failure', 'on_retry', 'after_return'] as const;
const habits = [
  ...['changesArguments', 'sendsTasks', 'reportsProgress', 'readsRequests', 'hasRequestClass'],
  ...['beforeStartChangesItem', 'beforeStartSetsTenant'],
] as const;
const links = ['callback', 'chain', 'errback', 'errbackTask'] as const;

export interface App {
  /** Also the name of its task. */
  readonly name: string;
  readonly faults: string[];
  readonly taskOptions: Record<string, unknown>;
  /** Options of `apply_async` for each call. */
  readonly callOptions: Record<string, unknown>;
  readonly hooks: (typeof hookNames)[number][];
  readonly habits: (typeof habits)[number][];
  readonly links: (typeof links)[number][];
  /** The class's own `__call__`: one that checks each call, or one that only enters a context, as that of Flask. */
  wrapper: 'none' | 'perCall' | 'context';
  returns: 'list' | 'None' | 'tuple';
  /** The seconds that each run, each run of several items, or a hook takes. */
  readonly seconds: Partial<Record<'run' | 'sharedRun' | 'before_start' | 'on_success', number>>;
  /** Whether the receivers of `task_prerun` and `task_postrun` do nothing for the `task_id` None. */
  skipsWithoutId?: boolean;
  terminateSignal?: 'SIGTERM' | 'SIGKILL' | 'SIGUSR1';
  readonly calls: Call[];
}

/** A call that should meet its limit needs at most a second, so a process may stall for four. */
const LIMIT_SECONDS = 5;
const MAX_RETRIES = 2;

type AddFault = (app: App, chance: SeededRandom, pool: PoolType) => void;

/** Any pool type has these, and they combine with each other and with the rest. */
const itemFaults: Readonly<Record<string, AddFault>> = {
  'bad items': (app, chance) =>
    assign(app, chance, ['raises', 'raises', 'returnsError', 'returnsUnserializable', 'returnsNothing']),
  'equal errors': (app, chance) => {
    fillOneBatch(app, 16);
    for (const at of chance.happens(0.5) ? [0, 4, 8] : [1, 2, 3].map(() => chance.between(0, 15)))
      app.calls[at]!.does = 'raisesAlike';
  },
  retries: (app, chance) => {
    include(app.hooks, 'on_retry');
    assign(app, chance, ['retries', 'retries', 'retriesWithNewItem', 'raisesRetryable', 'returnsRetryable']);
  },
  'own endings': (app, chance) => {
    // Celery loses a requeued call that it has acknowledged early, and a pool fails it.
    const requeues = app.taskOptions['acks_late'] === true ? (['requeuesOnce', 'requeuesOnce'] as const) : [];
    assign(app, chance, ['rejects', 'ignores', 'storesOwnState', 'replaces', ...requeues]);
  },
  refusals: (app, chance) => {
    include(app.hooks, 'before_start', 'on_retry');
    assign(app, chance, ['isRefused', 'isRefused', 'isIgnored', 'isPostponed']);
  },
  revokes: (app, chance) => assign(app, chance, ['isRevoked']),
  'no results': (app) => (app.returns = 'None'),
};

/** An app has at most one of these: a limit may pass before Celery notices a death or a terminate. */
const runFaults: Readonly<Record<string, { readonly pools: readonly PoolType[]; readonly add: AddFault }>> = {
  'no list': { pools: ['prefork', 'threads', 'gevent', 'solo'], add: (app) => (app.returns = 'tuple') },
  deaths: {
    pools: ['prefork'],
    add: (app, chance) => {
      const isRequeued = chance.happens(0.35);
      if (isRequeued) Object.assign(app.taskOptions, { acks_late: true, reject_on_worker_lost: true });
      assign(app, chance, isRequeued ? ['exitsOnce'] : ['exits', 'isKilled'], 2);
    },
  },
  'hard limit': {
    pools: ['prefork', 'gevent'],
    add: (app, chance) => {
      setLimit(app, chance, 'time_limit');
      assign(app, chance, ['hangs'], 1);
    },
  },
  'soft limit': {
    pools: ['prefork'],
    add: (app, chance) => {
      setLimit(app, chance, 'soft_time_limit');
      assign(app, chance, ['hangs', 'catchesLimit'], 1);
    },
  },
  terminates: {
    pools: ['prefork', 'gevent'],
    add: (app, chance, pool) => {
      app.terminateSignal = pool === 'gevent' ? 'SIGTERM' : chance.pick(['SIGTERM', 'SIGKILL', 'SIGUSR1', 'SIGUSR1']);
      assign(
        app,
        chance,
        app.terminateSignal === 'SIGUSR1' ? ['isTerminated', 'catchesTerminate'] : ['isTerminated'],
        2,
      );
    },
  },
  'runs that together exceed the limit': {
    pools: ['prefork', 'gevent'],
    add: (app, chance, pool) => {
      setLimit(app, chance, anyLimit(chance, pool));
      fillOneBatch(app, 8);
      app.seconds.run = 1;
      assign(app, chance, ['raises'], 1);
    },
  },
  'hooks that together exceed the limit': {
    pools: ['prefork', 'gevent'],
    add: (app, chance, pool) => {
      const hook = chance.pick(['before_start', 'on_success', 'on_success'] as const);
      setLimit(app, chance, anyLimit(chance, pool));
      fillOneBatch(app, 12);
      include(app.hooks, hook);
      app.seconds[hook] = 0.5;
    },
  },
  'a batch that returns at its limit': {
    pools: ['prefork', 'gevent'],
    add: (app, chance, pool) => {
      setLimit(app, chance, anyLimit(chance, pool));
      fillOneBatch(app, 24);
      app.seconds.sharedRun = LIMIT_SECONDS + chance.pick([-0.005, 0, 0.01, 0.05]);
    },
  },
};

export function faultsOf(pool: PoolType): readonly string[] {
  return [
    ...Object.keys(runFaults).filter((name) => runFaults[name]!.pools.includes(pool)),
    ...Object.keys(itemFaults),
  ];
}

/** Consecutive seeds take the faults in turn, so that a short range has them all. */
export function randomApp(seed: number, pool: PoolType): App {
  const chance = new SeededRandom(seed, 'app');
  const app = healthyApp(`seed-${seed}`, chance);
  const faults = faultsOf(pool);
  app.skipsWithoutId = seed % 2 === 0;
  app.faults.push(faults[(seed - 1) % faults.length]!);
  if (app.faults[0]! in runFaults) {
    // These faults take seconds, which only a shared run is worth.
    if (app.wrapper === 'perCall') app.wrapper = 'none';
    app.taskOptions['batch_wait'] = 1;
  }
  // 'equal errors' would change the size of a batch that another fault has chosen.
  const further = Object.keys(itemFaults).filter((name) => name !== 'equal errors');
  while (app.faults[0] !== 'no list' && chance.happens(0.4)) include(app.faults, chance.pick(further));
  for (const name of app.faults) (runFaults[name]?.add ?? itemFaults[name]!)(app, chance, pool);
  return app;
}

/** One batch of 64 calls, which waits until it is full. The items at these positions raise the same error. */
export function fullBatch(name: string, bad: readonly number[]): App {
  const calls = Array.from({ length: 64 }, (_, at) => callOf(name, at, bad.includes(at) ? 'raisesAlike' : 'succeeds'));
  const taskOptions = { batch_size: calls.length, batch_wait: 3600 };
  const nothing = { faults: [], callOptions: {}, hooks: [], habits: [], links: [], seconds: {} };
  return { name, taskOptions, wrapper: 'none', returns: 'list', calls, ...nothing };
}

function healthyApp(name: string, chance: SeededRandom): App {
  const some = <T>(list: readonly T[], share: number): T[] => list.filter(() => chance.happens(share));
  const wrapper = chance.pickWeighted({ none: 7, perCall: 1, context: 2 });
  const tenants = chance.pick([['a'], ['a'], ['a', 'b']]);
  const models = chance.pick([['small'], ['small'], ['small', 'small', 'large']]);
  const isAcross = chance.happens(0.15);
  const taskOptions = {
    batch_size: chance.pick([2, 4, 8, 8, 16]),
    batch_wait: chance.pick([0, 0.5, 0.5, 1, 1]),
    max_retries: MAX_RETRIES,
    batch_cleans_up: true,
    ...chance.pick([{}, { acks_late: true }, { acks_late: false }]),
    ...(isAcross && { batch_across: ['tenant'] }),
    ...(wrapper === 'context' && { batch_through_call: true }),
    ...(chance.happens(0.2) && { track_started: true }),
  };
  const calls = Array.from({ length: chance.between(4, 12) }, (_, at) => ({
    ...callOf(name, at),
    retries: chance.between(1, MAX_RETRIES + 1),
    tenant: chance.pick(tenants),
    model: chance.pick(models),
    isByKeyword: chance.happens(0.1),
  }));
  // An app without hooks or links may take a faster path.
  const hooks = some(hookNames, chance.pick([0, 0.5, 1]));
  const drawn = { hooks, habits: some(habits, 0.25), links: some(links, chance.pick([0, 0.6, 0.6])) };
  if (isAcross) include(drawn.habits, 'readsRequests');
  return { name, faults: [], taskOptions, callOptions: {}, wrapper, returns: 'list', seconds: {}, calls, ...drawn };
}

function callOf(app: string, at: number, does: Behaviour = 'succeeds'): Call {
  return { id: `${app}.${at}`, does, retries: 1, tenant: 'a', model: 'small', isByKeyword: false };
}

/** Gives from one to `most` good calls one of these behaviours each. */
function assign(app: App, chance: SeededRandom, choices: readonly Behaviour[], most = 3): void {
  for (let left = chance.between(1, most); left > 0; left -= 1) {
    const good = app.calls.filter(({ does }) => does === 'succeeds');
    if (good.length > 1) chance.pick(good).does = chance.pick(choices);
  }
}

function fillOneBatch(app: App, size: number): void {
  app.calls.splice(0, Infinity, ...Array.from({ length: size }, (_, at) => callOf(app.name, at)));
  Object.assign(app.taskOptions, { batch_size: size, batch_wait: 1 });
}

function anyLimit(chance: SeededRandom, pool: PoolType): string {
  return pool === 'prefork' && chance.happens(0.4) ? 'soft_time_limit' : 'time_limit';
}

function setLimit(app: App, chance: SeededRandom, limit: string): void {
  chance.pick([app.taskOptions, app.taskOptions, app.callOptions])[limit] = LIMIT_SECONDS;
}

function include<T>(list: T[], ...wanted: readonly NoInfer<T>[]): void {
  list.push(...wanted.filter((each) => !list.includes(each)));
}
