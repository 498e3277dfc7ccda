/**
 * The built-in maximum sizes, counts and times. Names end in their unit. `docs/look-up/limits.md` explains them to
 * users.
 */
export const limits = {
  /** Nesting depth of elements. */
  canvasDepth: 16,
  /**
   * Number of elements and handlers in one run. The body of a map counts once for each item or chunk if the spec fixes
   * their number, and otherwise once. A loop counts for one pass.
   */
  canvasMembers: 250_000,
  /** Size of the JSON of a canvas that a Celery client sends. As base64 it must fit into `messageBytes`. */
  sentCanvasBytes: 47 * 1024 * 1024,
  /** Size of a sent canvas in its stored form, where nested JSON text is escaped once more. */
  storedCanvasBytes: 64 * 1024 * 1024,
  /** Number of JSON values of a canvas that may be parsed together. Each takes up to 64 bytes. */
  parsedValues: 4_000_000,
  /**
   * Size of the Workflow spec for a sent canvas. Kubernetes stores 1.5 MiB per object, which must also fit the status.
   */
  specBytes: 1_400 * 1024,
  /** Up to this size, the Workflow spec that displays a sent canvas includes the task arguments. */
  shownSpecBytes: 512 * 1024,
  /** Number of Workflows for the sent canvases of one queue that may run concurrently. */
  runningCanvases: 10_000,
  /** Total message size of one queue's live CanvasRuns. Further canvases wait in the queue. */
  liveCanvasRunBytes: 32 * 1024 * 1024,
  /** Number of elements and handlers in a worker-driven run. */
  workerDrivenSteps: 32,
  /** Size of the canvas of a worker-driven run, as JSON. */
  workerDrivenBytes: 16 * 1024,
  /**
   * Total size of the messages recorded for one connection's live worker-driven runs. Further canvases go to the
   * engine.
   */
  liveWorkerDrivenBytes: 224 * 1024 * 1024,
  /** A sent canvas counts as large from this stored size. Its plan stays in memory while it runs. */
  largeCanvasBytes: 1024 * 1024,
  /** Total size of one queue's live large canvases. Further canvases wait in the queue. */
  liveLargeCanvasBytes: 128 * 1024 * 1024,
  /** Number of unsuccessful CanvasRuns that a connection retains after they have ended. */
  failedCanvasRuns: 50_000,
  /** Total size of a connection's CanvasRuns in Redis. Above it, or a share of `maxmemory`, the oldest ended ones go. */
  storedCanvasRunBytes: 384 * 1024 * 1024,
  /** Number of earlier scaling decisions in the status of a WorkerPool. */
  earlierDecisions: 10,
  /** Dead letters of one queue; the oldest are dropped. */
  deadLetters: 10_000,
  /** Items of a map. */
  mapItems: 100_000,
  /**
   * Number of state slots in a run with nested maps or loops. A member, or a possible pass, has one for each step of its
   * body, inner maps included.
   */
  nestedSteps: 2_000_000,
  /** Length of a condition, in `when` or `retry.when`. */
  conditionCharacters: 2_048,
  /** Number of syntax nodes in a condition: names, operators, literals and calls. */
  conditionParts: 250,
  conditionDepth: 32,
  /** Size, as JSON, of each value that a condition reads. */
  conditionValueBytes: 64 * 1024,
  /** Cost budget for evaluating a condition once: nodes evaluated, plus values and characters read. */
  conditionWork: 500_000,
  /** Size of one task's result, unless the administrator sets another limit (`PayloadLimits`). */
  resultBytes: 1024 * 1024,
  /**
   * Size of a list of results that a task gets as one argument, such as the body of a chord. The administrator can set
   * another limit.
   */
  listBytes: 16 * 1024 * 1024,
  /** Size of a list of results that a map iterates over. It can be larger because no message carries the whole list. */
  itemsBytes: 256 * 1024 * 1024,
  /** Size of all arguments of one message. No setting of the administrator can raise it. */
  argumentBytes: 256 * 1024 * 1024,
  /** Size of a value in the value store. */
  largeValueBytes: 256 * 1024 * 1024,
  /** A final result up to this size appears in status. */
  shownResultBytes: 4 * 1024,
  /** Length of an error message as status shows it. */
  shownErrorCharacters: 256,
  /** Number of messages in one call to the run store, which records and publishes them atomically. */
  publishesPerCall: 500,
  /** Total size of the messages in one such call. A single larger message is sent in a call of its own. */
  publishedBytesPerCall: 8 * 1024 * 1024,
  /** Size of the texts that an operator fetches from Redis in one call. A single larger text is still fetched. */
  fetchedBytes: 8 * 1024 * 1024,
  /** The same for in-flight messages. The operator reads those of whole fleets, so each call must be short. */
  inFlightBytesPerCall: 1024 * 1024,
  /** Size of the results that may wait for the later stages of a map before it starts its items more slowly. */
  waitingResultBytes: 16 * 1024 * 1024,
  /** A stage of a map whose results would exceed this size keeps each only until the next stage has used it. */
  consumedResultBytes: 64 * 1024 * 1024,
  /** Total size of the results that one pass over a run processes. A single larger result is processed alone. */
  recordedBytesPerCall: 8 * 1024 * 1024,
  /**
   * Approximate size of the results that an operator has received from one Redis and not yet processed, over all runs.
   * Further results stay in Redis until memory is available.
   */
  unprocessedResultBytes: 64 * 1024 * 1024,
  /**
   * Total size of the failures that a run stores in full. For further failures it stores only the type and the message.
   */
  fullFailuresBytes: 1024 * 1024,
  /**
   * Size of the metadata stored with a result, such as the ids of its children. Above it, the result counts as too
   * large.
   */
  resultMetadataBytes: 16 * 1024 * 1024,
  /** How long a draining worker keeps retrying a Redis that rejects its password or has an untrusted certificate. */
  lockedOutMs: 30_000,
  /** Size of one reply from Redis to an operator, and of one published message that the operator receives. */
  replyBytes: 128 * 1024 * 1024,
  /**
   * Size, after decompression, of a message that a worker accepts from a Celery client. Messages of a Workflow have the
   * operator's limits instead.
   */
  messageBytes: 64 * 1024 * 1024,
  /** Progress that a running task reports appears in status within this time. */
  reportSeconds: 30,
  /**
   * Status updates per second for reported progress, over all Workflows. If more are needed, `reportSeconds` is no
   * longer met.
   */
  reportsPerSecond: 5,
  /** Length of a worker's nodename. No pod has a longer one. */
  nodenameCharacters: 320,
  /** Length of the name of an exception's class, and of its module. */
  classNameCharacters: 255,
  /** Steps listed in a Workflow's status. */
  statusSteps: 100,
  /** Failures listed in a Workflow's status. */
  statusFailures: 20,
  /** Task names listed in a Workflow's status. */
  statusTaskNames: 30,
  /** Length of a run's shape, and of its title. */
  shapeCharacters: 200,
  titleCharacters: 120,
  /** Size of one status. The lists in a larger one are truncated. */
  statusBytes: 64 * 1024,
  /** Length of the checkpoint in a status, in characters of base64url. A larger checkpoint is left out. */
  checkpointBytes: 40 * 1024,
  /**
   * After a cancel or the run's deadline, a task of `link`, `linkError` or `finally` may wait this long in its queue,
   * and then run this long. Its own `waitLimit` and `timeLimit` replace these limits.
   */
  handlerSeconds: 600,
  /** Time that a worker has, after a task's time limit, to end the task and report that. */
  killGraceSeconds: 30,
  /** Time that a task has to end after a cancel or a deadline asked it to stop. */
  stopGraceSeconds: 30,
  /** How long a worker waits for the code of a terminated task. Longer, so that a cancel lists it as not stopped. */
  workerStopWaitSeconds: 32,
  /** How many times a task is run again after being lost with its worker. */
  lostAttempts: 3,
} as const;
