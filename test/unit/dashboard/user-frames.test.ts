import { expect, test } from 'vitest';
import { userFramesOf } from '../../../dashboard/page/text/user-frames.ts';

const packages = '/usr/local/lib/python3.12/site-packages';

/** Lines that begin with `-` are those to leave out. */
const tracebacks = {
  'Python, with a cause': `
 Traceback (most recent call last):
   File "/app/shop/bank.py", line 4, in post
     requests.post(url)
-  File "${packages}/requests/api.py", line 115, in post
-    return request("post", url)
-           ^^^^^^^^^^^^^^^^^^^^
-  File "/usr/local/lib/python3.12/socket.py", line 9, in connect
 TimeoutError: timed out

 The above exception was the direct cause of the following exception:

 Traceback (most recent call last):
-  File "${packages}/celery/app/trace.py", line 453, in trace_task
-    R = retval = fun(*args, **kwargs)
-  File "/arpeggio/arpeggio_launcher/conclusion.py", line 7, in run
-  File "arpeggio_launcher/errbacks.py", line 50, in run_as_errback
   File "/app/shop/tasks.py", line 12, in charge
     raise Declined(order) from error
 shop.Declined: 7`,
  'Python, with the app among the packages': `
 Traceback (most recent call last):
-  File "${packages}/celery/app/trace.py", line 453, in trace_task
   File "${packages}/shop/tasks.py", line 12, in charge
 KeyError: 'card'`,
  'Python, a group of exceptions': `
   + Exception Group Traceback (most recent call last):
-  |   File "${packages}/celery/app/trace.py", line 453, in trace_task
-  |     R = retval = fun(*args, **kwargs)
   |   File "/app/tasks.py", line 3, in both
   | ExceptionGroup: two (2 sub-exceptions)`,
  'Python, without a frame of the user': `
 Traceback (most recent call last):
   File "${packages}/billiard/pool.py", line 684, in on_hard_timeout
 TimeLimitExceeded(5,)`,
  Node: `
 TypeError: no format
     at least one is needed
-    at decode (/app/tasks/node_modules/sharp/lib/input.js:10:3)
-    at Array.map (<anonymous>)
     at thumbnail (file:///app/tasks/images.ts:12:9)
     at async file:///app/tasks/images.ts:30:1
-    at async Promise.all (index 0)
-    at call (/src/worker-image/runtime/call.ts:4:2)
-    at async file:///app/main.mjs:1:200
-    at process.processTicksAndRejections (node:internal/process/task_queues:105:5)`,
};

test.each(Object.entries(tracebacks))(
  "the dashboard's shortened traceback keeps the frames of the user's code and every error message: %s",
  (_what, marked) => {
    const lines = marked.split('\n').slice(1);
    const textOf = (some: readonly string[]): string => some.map((line) => line.slice(1)).join('\n');
    expect(userFramesOf(textOf(lines))).toEqual({
      text: textOf(lines.filter((line) => !line.startsWith('-'))),
      hidden: lines.filter((line) => /^-[ |]*(File|at) /.test(line)).length,
    });
  },
);
