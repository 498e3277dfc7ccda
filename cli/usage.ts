/**
 * The `--help` text of each `arpeggio` command. The entry with the empty key is printed for `arpeggio` without a
 * command.
 */
export const usages = {
  '': `arpeggio — run and check Workflows of arpeggio.dev without a cluster

  arpeggio run FILE --app MODULE     runs a Workflow on this machine, with the tasks of a Celery app
  arpeggio run FILE --tasks MODULE   the same with the tasks of a file in Python or TypeScript
  arpeggio check FILE...             says what is wrong with a file, and draws its graph
  arpeggio from-celery FILE          prints a Celery canvas as a Workflow
  arpeggio help COMMAND              more about one of them
  arpeggio --version

Examples
  arpeggio run train.yaml --app shop.celery
  arpeggio run train.yaml --tasks tasks.ts
  arpeggio check train.yaml pools.yaml --tasks tasks/
  cat train.yaml | arpeggio run - --tasks tasks.ts > result.json
`,
  run: `arpeggio run FILE --app MODULE [options]
arpeggio run FILE --tasks MODULE [options]

Runs a Workflow on this machine, with the operator's own engine. Queues, results and runs are in memory, so an app's own
broker and result store are left alone. Every queue exists. FILE is YAML or JSON, - is stdin.

Options
  -A, --app MODULE        a Celery app, as after celery -A
  -t, --tasks PATH        a Python file with Celery tasks; a module in TypeScript or JavaScript; or a folder with tasks.ts
                          and *-tasks.ts (also .js, .mjs, .mts), or else with tasks.py; may be repeated
      --python PATH       the Python of the app, or its virtualenv; default: the active one
      --pdb               stop in Python's debugger when a task raises an exception; breakpoint() always stops
  -n, --name NAME         the Workflow, WorkflowTemplate or CronWorkflow to run, where the file holds several
  -p, --parameter N=V     the value of a template's parameter: text, or JSON for other types; may be repeated
      --at TIME           the time for which a CronWorkflow runs: 2027-01-31T02:30 in its zone, also with Z or an offset;
                          a day means its first time on that day; default: its latest time
      --from FILE         go on from a run that kubectl arpeggio pull wrote: only what did not succeed there runs
      --cache-file FILE   keep the results of tasks with cache in this file, for later runs; default: only during the run
      --no-cache          run tasks with cache even if it has their results
  -c, --concurrency N     tasks at once, in each language; default: as many as there are processors
  -o, --output FORMAT     what goes to stdout at the end: json, the result (default); text, the result, a string without
                          its quotes; status, all that kubectl would show, also of a run that failed; failures, each failed
                          item and task with its error, as JSON
  -q, --quiet             no progress, no logs; on failure still why
      --timeout DURATION  cancel the run after so long: 90s, 10m, 1h30m
      --no-color          no colours (also: NO_COLOR=1)

Progress, logs and errors go to stderr: a tree that is drawn over itself on a terminal, else a line for each change.
Ctrl-C cancels: what runs is asked to stop, linkError and finally still run. Ctrl-C again, a second later, leaves at once.

Exit codes
  0  succeeded                 124  --timeout passed
  1  failed                    130  cancelled (Ctrl-C)
  2  not run: the command line, the file, the app or a module cannot be used
                               143  cancelled (SIGTERM)

Examples
  arpeggio run train.yaml --app shop.celery
  arpeggio run train.yaml --tasks tasks.py --tasks tasks.ts --python .venv
  arpeggio run train.yaml --tasks tasks/ --tasks more/extra-tasks.js --concurrency 8
  arpeggio run template.yaml --tasks tasks.ts -p rows=240
  arpeggio run nightly.yaml --tasks tasks.ts --at 2027-01-31
  arpeggio run all.yaml --name train --tasks tasks/ -o status > status.json
  arpeggio run --from nightly.run.json --app shop.celery --pdb
  node --inspect-brk $(which arpeggio) run --from nightly.run.json -t tasks.ts
  MODEL=$(arpeggio run train.yaml -t tasks.ts -o text --quiet --timeout 10m)
`,
  check: `arpeggio check FILE... [options]

Says everything that is wrong with Workflows, templates, queues and pools, with line and column, and where a cluster would
make something else of a file than it says. Draws the graph of each Workflow. FILE is YAML or JSON of up to
8 MiB, - is stdin.

Options
  -A, --app MODULE    a Celery app, as after celery -A: check the names of tasks, their arguments and their queues
  -t, --tasks PATH    the same for a Python file; of TypeScript modules, warn about names that they lack; may be repeated
      --python PATH   the Python of the app, or its virtualenv; default: the active one
  -g, --graph STYLE   text (default), mermaid, or none
  -o, --output FORMAT text (default), or json: a list of findings instead of graphs
      --no-color      no colours (also: NO_COLOR=1)

Findings go to stderr, one a line: FILE:LINE:COLUMN: error: FIELD: what is wrong and the way out. Graphs go to stdout.

Exit codes
  0  nothing is wrong; there may be warnings
  2  something is wrong, a file cannot be read, or the app cannot be imported

Examples
  arpeggio check train.yaml
  arpeggio check k8s/*.yaml --app shop.celery
  arpeggio check k8s/*.yaml --tasks tasks/
  arpeggio check train.yaml --graph mermaid >> README.md
`,
  'from-celery': `arpeggio from-celery FILE [options]

Prints, as YAML, the Workflow that does what a canvas of Celery does; or the TaskQueues for the settings of an app. FILE
is JSON, - is stdin. What it holds decides which of the two.

Options
  -n, --name NAME     the name of the Workflow; default: the name of the file, canvas for stdin
      --beat          print a CronWorkflow for each entry of the app's beat_schedule
      --broker NAME   redis or rabbitmq: the broker for which the canvas gives priorities; default: redis
      --no-color      no colours (also: NO_COLOR=1)

The YAML goes to stdout. What has no counterpart is said on stderr: a warning where it is left out, an error where the rest
would do something else.

Exit codes
  0  printed; there may be warnings
  2  the canvas cannot be a Workflow, an entry of beat was left out, or the file cannot be read

Examples
  python -c 'import flows, kombu.utils.json as j; print(j.dumps(flows.nightly))' | arpeggio from-celery - > nightly.yaml
  celery -A shop inspect conf --json | arpeggio from-celery - > queues.yaml
  celery -A shop inspect conf --json | arpeggio from-celery --beat - > schedules.yaml
`,
} as const;

export function usageOf(about: string | undefined): string | undefined {
  return Object.entries(usages).find(([command]) => command === (about ?? ''))?.[1];
}
