/** All limits in one place, each with its unit in its name. `docs/look-up/limits.md` explains them to users. */
export const limits = {
  /** Nesting depth of elements. */
  canvasDepth: 16,
  /**
   * Elements and handlers of one run. What a map runs counts once for each item or chunk if the spec fixes their
   * number, and otherwise once.
   */
  canvasMembers: 250_000,
  /** Size of the JSON of a canvas that a Celery client sends. As base64 it must fit into `messageBytes`. */
  sentCanvasBytes: 47 * 1024 * 1024,
  /** Size of its stored form, in which texts are quoted once more. */
  storedCanvasBytes: 64 * 1024 * 1024,
  /** JSON values of a canvas that are parsed at once. Each takes up to 64 bytes. */
  parsedValues: 4_000_000,
  /** Size of the spec of its Workflow. Kubernetes keeps 1.5 MiB of an object, and the status needs room too. */
  specBytes: 1_400 * 1024,
  /** Up to this size, the spec that shows such a canvas has the arguments. */
  shownSpecBytes: 512 * 1024,
  /** Workflows of one queue for canvases that may run at the same time. */
  runningCanvases: 10_000,
  /** Size of the messages of one queue's live runs without an object. Further canvases wait in the queue. */
  liveObjectlessBytes: 32 * 1024 * 1024,
  /** Elements and handlers of a canvas that workers drive. */
  smallRunSteps: 32,
  /** Size of such a canvas as JSON. */
  smallRunBytes: 16 * 1024,
  /** Size of the messages in the records of one connection's live small runs. Further canvases go to the engine. */
  liveSmallBytes: 224 * 1024 * 1024,
  /** A sent canvas is large from this size of its stored form on. Its plan is in memory while it is live. */
  largeCanvasBytes: 1024 * 1024,
  /** Size of one queue's large canvases that are live. Further canvases wait in the queue. */
  liveLargeCanvasBytes: 128 * 1024 * 1024,
  /** Runs without an object that a connection keeps after they have ended without success. */
  failedObjectless: 50_000,
  /** Size of a connection's runs without an object in Redis, beyond which the oldest ended ones are dropped. */
  objectlessBytes: 384 * 1024 * 1024,
  /** Earlier sizes of a WorkerPool in its status. */
  earlierDecisions: 10,
  /** Dead letters of one queue; the oldest are dropped. */
  deadLetters: 10_000,
  /** Items of a map. */
  mapItems: 100_000,
  /** Slots of a run with maps within maps. A member has one for each step of its `each`, also of inner maps. */
  nestedSteps: 2_000_000,
  /** Length of a condition, in `when` or `retry.when`. */
  conditionCharacters: 2_048,
  /** Parts of a condition: names, operators, values, calls. */
  conditionParts: 250,
  conditionDepth: 32,
  /** Size, as JSON, of each value that a condition reads. */
  conditionValueBytes: 64 * 1024,
  /** Work of one evaluation of a condition: the parts evaluated, and the values and characters looked at. */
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
  /** Messages in one call to the store of a run, which records and publishes them in one step. */
  publishesPerCall: 500,
  /** Size of these messages together. A single larger message is sent in a call of its own. */
  publishedBytesPerCall: 8 * 1024 * 1024,
  /** Size of the texts that an operator fetches from Redis in one call. A single larger text is still fetched. */
  fetchedBytes: 8 * 1024 * 1024,
  /** Size of the results that one decision about a run takes in. A single larger result is taken in alone. */
  recordedBytesPerCall: 8 * 1024 * 1024,
  /**
   * Approximate size of the results of one Redis, over all its runs, that an operator has received but not yet acted
   * on. Further results stay in Redis until there is room.
   */
  seenBytes: 64 * 1024 * 1024,
  /** Size of the failures that a run stores completely. Of further failures it stores only the type and the message. */
  wholeFailuresBytes: 1024 * 1024,
  /**
   * Size of everything stored beside a result, such as the ids of its children. With more, the result counts as too
   * large.
   */
  besideResultBytes: 16 * 1024 * 1024,
  /** How long a draining worker tries a Redis that refuses its password or whose certificate it does not trust. */
  lockedOutMs: 30_000,
  /** Size of one reply from Redis to an operator, and of one published message that the operator receives. */
  replyBytes: 128 * 1024 * 1024,
  /**
   * Size, after decompression, of a message that a worker accepts from a Celery client. Messages of a Workflow have the
   * operator's limits instead.
   */
  messageBytes: 64 * 1024 * 1024,
  /** Status shows the progress that a running task reports within this time. */
  reportSeconds: 30,
  /**
   * Status updates for reported progress, per second, for all Workflows together. With more than these, `reportSeconds`
   * no longer holds.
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
  /** Size of one status. The lists in a larger one are cut. */
  statusBytes: 64 * 1024,
  /** Length of the checkpoint in a status, in characters of base64url. A larger checkpoint is left out. */
  checkpointBytes: 40 * 1024,
  /**
   * A task of `link`, `linkError` or `finally` may wait this long in its queue, and then run this long. Its own
   * `waitLimit` and `timeLimit` replace these limits.
   */
  handlerSeconds: 600,
  /** Time that a worker has, after a task's time limit, to end the task and report that. */
  killGraceSeconds: 30,
  /** Time that a task has to end after a cancel or a deadline asked it to stop. */
  stopGraceSeconds: 30,
  /** How often a task runs again after it was lost with its worker. */
  lostAttempts: 3,
} as const;
