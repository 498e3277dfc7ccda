import { expect, test } from 'vitest';
import { linesOfTask } from '#core/tasks/logs/pod-log.ts';

const by = (process: string, text: string): string => `[2026-12-26 08:23:38,973: INFO/${process}] ${text}`;
const main = 'MainProcess';
const one = 'ForkPoolWorker-1';
const two = 'ForkPoolWorker-2';

/** In each log, the lines of the task `me` begin with a plus. */
const logs: Readonly<Record<string, readonly string[]>> = {
  'neighbours that fail at the same time': [
    `+${by(main, 'Task shop.invoice[me] received')}`,
    by(two, "Task shop.invoice[other] raised unexpected: KeyError('me')"),
    'Traceback (most recent call last):',
    "KeyError: 'me'",
    `+${by(one, "Task shop.invoice[me] raised unexpected: KeyError('b')")}`,
    '+Traceback (most recent call last):',
    '+',
    '+During handling of the above exception, another exception occurred:',
    "+['a', 'list']",
    by(two, "Task shop.invoice[third] succeeded in 0.2s: 'shop.invoice[me]'"),
  ],
  'what its process prints, from its start to its end': [
    `+${by(main, 'Task shop.invoice[me] received')}`,
    by(one, 'printed by the task before'),
    by(one, 'Task shop.invoice[before] succeeded in 1s: None'),
    `+${by(one, 'printed first')}`,
    by(two, 'printed by a neighbour'),
    `+${by(one, 'Task shop.invoice[me] retry: Retry in 1s')}`,
    by(one, 'printed by the next task'),
  ],
  'a task that still runs, and has named itself': [
    `+${by(main, 'Task shop.invoice[me] received')}`,
    `+${by(one, 'shop.invoice[me]: begins')}`,
    `+${by(one, 'printed')}`,
    by(two, 'printed by a neighbour'),
  ],
  'threads, whose prints may be of any task': [
    `+${by(main, 'Task shop.invoice[me] received')}`,
    by(main, 'printed'),
    `+${by(main, 'Task shop.invoice[me] succeeded in 1s: None')}`,
  ],
  'a log without the ends of tasks': [
    by(one, 'printed'),
    `+${by(one, 'shop.invoice[me]: careful')}`,
    by(one, 'printed'),
  ],
  'a format of the application': [
    '+2026-12-26 08:23:38 ERROR id=me failed',
    '+  File "x.py"',
    '2026-12-26 08:23:39 ERROR id=you failed',
    '  File "y.py"',
  ],
  'a format whose records begin with neither a date nor a level': [
    'level=info msg=ready',
    '+level=error id=me',
    '+  File "x.py"',
  ],
  'a worker for TypeScript': [
    '+{"taskId":"me","msg":"begins"}',
    'of console.log',
    '{"taskId":"other","msg":"was sent by me"}',
    '+{"taskId":"me","msg":"failed"}',
  ],
};

test.each(Object.entries(logs))("the log of a task has only that task's lines of the pod's log: %s", (_what, lines) => {
  const log = `${lines.map((line) => line.replace(/^\+/, '')).join('\n')}\n`;
  expect(linesOfTask(log, 'me')).toEqual(lines.filter((line) => line.startsWith('+')).map((line) => line.slice(1)));
  expect(linesOfTask(log, 'absent')).toBeUndefined();
});
