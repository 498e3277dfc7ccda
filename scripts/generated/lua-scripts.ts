// Assembles the `.lua` files into the scripts that Redis gets: resolves their includes, removes their comments, and
// fills in the constants that they share with TypeScript. Every script must be listed here.
import { clockLimits } from '#core/base/cluster-time.ts';
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { attemptRetention } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import { eventLimits } from '#core/tasks/attempts/attempt-event.ts';
import { ejectionCordon } from '#core/tasks/attempts/ejection.ts';
import { sentinelBatch } from '#core/tasks/attempts/event-batch.ts';
import { limits } from '#core/base/limits.ts';
import { endNumberField } from '#core/celery/results/end-number.ts';
import { largeListsTask, referenceArgumentsHeader, largeValuesTask, markKey } from '#core/celery/values/large-value.ts';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import {
  CANCELLED_LEASE_MS,
  REPLACEMENT_LEASE_MS,
  replacedCallsHeader,
  PRIMARY_POLL_MS,
} from '#core/celery/headers/running-primary.ts';
import { unstartedHeader, yieldedHeader } from '#core/celery/headers/redelivery.ts';
import { stepIdHeader } from '#core/celery/headers/step-id-header.ts';
import { batchHeader, deathsHeader, keyHeader } from '#core/celery/task-message.ts';
import { failedReason } from '#core/tasks/execution/failed-dead-letter.ts';
import { markLength } from '#core/queues/contents/entry-name.ts';
import { HEAD_BYTES, TAIL_BYTES, WHOLE_BYTES } from '#core/queues/contents/list-entry.ts';
import { logLimits } from '#core/tasks/logs/stored-log.ts';
import { failuresPerDoubt, minFailures } from '#core/pools/releases/task-outcome.ts';
import { failureLimits } from '#core/resources/worker-pool/release-health.ts';
import {
  contextHeaders,
  ignoredHeaders,
  nestingHeaders,
  protocolHeaders,
} from '#core/queues/traffic/ignored-headers.ts';
import { EMPTY_KEYED_POLL_MS } from '#core/queues/traffic/key-rules.ts';
import { MAX_LONE_REFUSALS, tooManyRequestsClass } from '#core/queues/traffic/throttle.ts';
import { CATCH_UP_MS } from '#core/queues/traffic/traffic-rules.ts';
import {
  BrokerKeys,
  DEAD_LETTER_BATCH_SIZE,
  MARKED_SECONDS,
  MAX_DEAD_LETTERS,
  MAX_REVOKE_AGE_MS,
  MAX_WAKE_LIST_LENGTH,
  MESSAGE_BATCH_SIZE,
  ORPHANED_SECONDS,
  REVOKED_MS,
  WAKE_LIST_TTL_SECONDS,
} from '#io/brokers/broker-keys.ts';
import { MAX_COMMAND_BYTES, MAX_POOL_COMMANDS } from '#core/celery/control/pool-command.ts';
import { MAX_BROADCAST_BYTES } from '#core/celery/control/stored-broadcast.ts';
import { etaHoldMs, sampleLimits } from '#io/brokers/schedule.ts';
import { maxCacheReplyBytes } from '#io/cache/cache-store.ts';
import { ADMISSION_SHARE, FULL_REDIS_PATTERN, KEY_OVERHEAD_BYTES } from '#io/redis/full-redis-limits.ts';
import { groupedPlanSuffix } from '#io/runs/redis/decode-run.ts';
import { endedRunTtlSeconds, droppedRunSeconds, RunKeys, tombstoneSeconds } from '#io/runs/run-keys.ts';
import { ROOT } from '../command.ts';

export const luaScriptsPath = 'io/brokers/lua-scripts.ts';

/** The scripts that both runtimes call. `requeue` is `requeueLua` in TypeScript and `REQUEUE_LUA` in Python. */
const shared: Readonly<Record<string, string>> = {
  takeFromRabbit: 'io/brokers/rabbitmq/in-flight/claim.lua',
  finishOnRabbit: 'io/brokers/rabbitmq/in-flight/finish.lua',
  keepOnRabbit: 'io/brokers/rabbitmq/in-flight/restore-record.lua',
  parkFromRabbit: 'io/brokers/rabbitmq/in-flight/park.lua',
  takeFromRedis: 'io/brokers/redis/in-flight/claim.lua',
  listTags: 'io/brokers/redis/in-flight/list-tags.lua',
  requeue: 'io/brokers/redis/in-flight/requeue.lua',
  endUnique: 'io/brokers/keyed-queues/end-unique.lua',
  pollPrimary: 'io/brokers/keyed-queues/poll-primary.lua',
  revokeUnique: 'io/brokers/keyed-queues/revoke-unique.lua',
  countJoined: 'io/values/redis/count-joined.lua',
  writeLogs: 'io/logs/write-logs.lua',
  claimSteps: 'io/worker-driven-runs/redis/claim.lua',
  endSteps: 'io/worker-driven-runs/redis/end-steps.lua',
  hasStepEnded: 'io/worker-driven-runs/redis/has-ended.lua',
  runCommands: 'io/redis/run-commands.lua',
  readClusterTime: 'io/redis/read-cluster-time.lua',
  failedCalls: 'io/brokers/failing-releases/failed-calls.lua',
  reportCall: 'io/brokers/throttling/report-call.lua',
  reportHealth: 'io/brokers/ejection/report-health.lua',
  writeEvents: 'io/attempts/write-events.lua',
  schedule: 'io/brokers/redis/schedule.lua',
  broadcasts: 'io/brokers/remote-control/broadcasts.lua',
  poolCommands: 'io/brokers/remote-control/pool-commands.lua',
};

/** The scripts that the clients of both runtimes call. */
const ofClients: Readonly<Record<string, string>> = {
  addRecords: 'io/worker-driven-runs/redis/add.lua',
  removeRecords: 'io/worker-driven-runs/redis/remove.lua',
};

/** What only TypeScript needs. */
const ofTypeScript: Readonly<Record<string, string>> = {
  finishEventChunk: 'io/attempts/finish-chunk.lua',
  takeEventChunk: 'io/attempts/take-chunk.lua',
  countKeys: 'io/brokers/keyed-queues/count-keys.lua',
  countParked: 'io/brokers/keyed-queues/count-parked.lua',
  findCycles: 'io/brokers/keyed-queues/find-cycles.lua',
  maintainKeyQueues: 'io/brokers/keyed-queues/maintain-key-queues.lua',
  parkedById: 'io/brokers/keyed-queues/parked-by-id.lua',
  purgeParked: 'io/brokers/keyed-queues/purge-parked.lua',
  searchParked: 'io/brokers/keyed-queues/search-parked.lua',
  setSingleActiveLock: 'io/brokers/rabbitmq/set-single-active-lock.lua',
  unpark: 'io/brokers/rabbitmq/parking/unpark.lua',
  broadcast: 'io/brokers/redis/broadcast.lua',
  expireQueues: 'io/brokers/redis/expire-queues.lua',
  reportUnknownTask: 'io/brokers/redis/report-unknown-task.lua',
  searchList: 'io/brokers/redis/search-list.lua',
  sendFromClient: 'io/brokers/redis/send-from-client.lua',
  writeRules: 'io/brokers/redis/write-rules.lua',
  readDepths: 'io/brokers/redis/depths/read-depths.lua',
  clearSuspects: 'io/brokers/redis/in-flight/clear-suspects.lua',
  readUnackedEntries: 'io/brokers/redis/in-flight/read-entries.lua',
  readEntryTails: 'io/brokers/redis/in-flight/read-entry-tails.lua',
  removeAbandonedSets: 'io/brokers/redis/in-flight/remove-abandoned-sets.lua',
  renewLease: 'io/brokers/redis/in-flight/renew-lease.lua',
  settle: 'io/brokers/redis/in-flight/settle.lua',
  countOrPurge: 'io/brokers/redis/lists/count-or-purge.lua',
  countWaiting: 'io/brokers/redis/lists/count-waiting.lua',
  moveMessages: 'io/brokers/redis/lists/move-messages.lua',
  pruneDeadLetters: 'io/brokers/redis/lists/prune-dead-letters.lua',
  publish: 'io/brokers/redis/lists/publish.lua',
  readBindings: 'io/brokers/redis/lists/read-bindings.lua',
  readListEntries: 'io/brokers/redis/lists/read-entries.lua',
  readNewest: 'io/brokers/redis/lists/read-newest.lua',
  readOldest: 'io/brokers/redis/lists/read-oldest.lua',
  removeListEntry: 'io/brokers/redis/lists/remove-entry.lua',
  resendDeadLetter: 'io/brokers/redis/lists/resend-dead-letter.lua',
  sampleEtas: 'io/brokers/redis/lists/sample-etas.lua',
  searchQueue: 'io/brokers/redis/waiting/search-queue.lua',
  searchSchedule: 'io/brokers/redis/waiting/search-schedule.lua',
  expireRevokes: 'io/brokers/revokes/expire-revokes.lua',
  markWithdrawn: 'io/brokers/revokes/mark-withdrawn.lua',
  dropCacheUsers: 'io/cache/redis/drop-users.lua',
  dropCachedValues: 'io/cache/redis/drop-values.lua',
  dropCacheEntries: 'io/cache/redis/drop.lua',
  findCacheEntries: 'io/cache/redis/find.lua',
  indexCachedValues: 'io/migrations/index-cached-values.lua',
  peekCacheEntries: 'io/cache/redis/peek.lua',
  putCacheEntries: 'io/cache/redis/put.lua',
  readCacheUsers: 'io/cache/redis/read-users.lua',
  storeSignal: 'io/runs/redis/store-signal.lua',
  readCanvasRuns: 'io/canvas-runs/redis/read.lua',
  requestCanvasRunChange: 'io/canvas-runs/redis/submit-request.lua',
  trimCanvasRuns: 'io/canvas-runs/redis/trim.lua',
  writeCanvasRuns: 'io/canvas-runs/redis/write.lua',
  addPastRuns: 'io/history/redis/add-past-runs.lua',
  trimLogs: 'io/logs/trim-logs.lua',
  boundedWrites: 'io/redis/bounded-writes.lua',
  reserve: 'io/redis/reserve.lua',
  previewResults: 'io/results/redis/preview.lua',
  reportChordMember: 'io/results/redis/report-chord-member.lua',
  storeResults: 'io/results/redis/store.lua',
  advanceRun: 'io/runs/redis/advance.lua',
  beginRun: 'io/runs/redis/begin.lua',
  endRun: 'io/runs/redis/end.lua',
  takeShard: 'io/runs/redis/take-shard.lua',
  readBacklogCounts: 'io/runs/redis/read-backlog-counts.lua',
  readRevisions: 'io/runs/redis/read-revisions.lua',
  readRun: 'io/runs/redis/read.lua',
  restoreRun: 'io/runs/redis/restore.lua',
  deleteRunResults: 'io/runs/redis/retention/delete-results.lua',
  deleteRun: 'io/runs/redis/retention/delete-run.lua',
  finishCompaction: 'io/runs/redis/retention/finish-compaction.lua',
  keepFinalResult: 'io/runs/redis/retention/keep-final-result.lua',
  measureResults: 'io/runs/redis/retention/measure-results.lua',
  readRunTexts: 'io/runs/redis/retention/read-texts.lua',
  releaseReferences: 'io/runs/redis/retention/release-references.lua',
  replaceCopies: 'io/runs/redis/retention/replace-copies.lua',
  timesToLive: 'io/runs/redis/retention/times-to-live.lua',
  deferRecord: 'io/worker-driven-runs/redis/defer.lua',
  finishRecords: 'io/worker-driven-runs/redis/finish.lua',
  freezeRecord: 'io/worker-driven-runs/redis/freeze.lua',
  pollRecords: 'io/worker-driven-runs/redis/poll.lua',
  readRecords: 'io/worker-driven-runs/redis/read.lua',
  requestOfRecord: 'io/worker-driven-runs/redis/request.lua',
  appendTrendMinute: 'io/trends/append-minute.lua',
};

/** What only the launcher needs. */
const ofLauncher: Readonly<Record<string, string>> = {
  recordOnRabbit: 'io/brokers/rabbitmq/in-flight/record-batch.lua',
  storeIfFree: 'io/results/redis/store-if-free.lua',
  storeIfUnchanged: 'io/results/redis/store-if-unchanged.lua',
};

/** What only `arpeggio_celery` needs. */
const ofPackage: Readonly<Record<string, string>> = {
  addAndPush: 'io/worker-driven-runs/redis/add-and-push.lua',
};

const keys = new BrokerKeys('');

/** The fields of `SHORT_ENDINGS` in `read-message.lua`: with and without Python's spaces, for each base64 padding. */
const emptyEmbedEndings = ['', ' '].flatMap((space) => {
  const fields = ['callbacks', 'errbacks', 'chain', 'chord'].map((name) => `"${name}":${space}null`);
  return [58, 59, 60].map((length) => {
    const ending = `${fields.join(`,${space}`)}}]`.slice(-length);
    return `['${btoa(ending)}'] = '${ending.slice(0, ending.indexOf(':'))}:0}]'`;
  });
});

/** These names are replaced by their values wherever a script has them, also inside strings. */
const constants: Readonly<Record<string, number | string>> = {
  // Redis keys
  BATCHING_KEY: keys.batching(''),
  CANVAS_RECORD_KEY: new RunKeys('').record(''),
  DISCARDED_KEY: keys.discarded(''),
  DROPS_KEY: keys.drops,
  EARLY_TAGS_KEY: keys.earlyTags(''),
  EJECTION_KEY: keys.ejection(''),
  ENDED_RUN_KEY: new RunKeys('').ended(''),
  KEY_QUEUES_KEY: keys.keyQueues('').slice(0, -1),
  KEYED_QUEUES_KEY: keys.keyedQueues,
  LAST_COPY_KEY: keys.lastCopy,
  MARKED_KEY: keys.marked,
  PARKED_KEY: keys.parked(''),
  PARKED_QUEUES_KEY: keys.parkedQueues,
  QUEUE_DECLARATIONS_KEY: keys.queueDeclarations,
  REVOKE_CUTOFFS_KEY: keys.revokeCutoffs,
  REVOKE_MARKS_KEY: keys.revokeMarks(''),
  REVOKED_KEY: keys.revoked,
  RULES_KEY: keys.traffic,
  RUN_REGISTRY_KEY: new RunKeys('').registry(0).slice(0, -1),
  CLOCK_OFFSET_KEY: keys.clockOffset,
  CLOCK_OFFSET_TTL_MS: clockLimits.storedMs,
  ETA_HOLD_MS: etaHoldMs,
  SCHEDULE_KEY: keys.schedule,
  SCHEDULE_OFF_KEY: `${keys.schedule}off`,
  SCHEDULE_QUEUES_KEY: `${keys.schedule}queues`,
  THROTTLE_SETTINGS_KEY: keys.throttleSettings,
  THROTTLED_KEY: keys.throttled(''),
  UNPARK_LOCK_KEY: keys.unparkLock(''),
  UNPARKED_KEY: keys.unparked(''),
  WAKE_LIST_KEY: keys.wakeList(''),
  WATCHERS_KEY: keys.watchers(''),
  LIST_IN_USE_KEY: keys.listInUse(''),

  // Message headers and other stored texts
  BATCH_HEADER: batchHeader,
  CONTEXT_HEADERS: contextHeaders.join(' '),
  DEATHS_HEADER: deathsHeader,
  EJECTION_CORDON: ejectionCordon,
  EMPTY_EMBED_ENDINGS: emptyEmbedEndings.join(', '),
  END_NUMBER_FIELD: endNumberField,
  FAILED_REASON: failedReason,
  FULL_REDIS_PATTERN,
  GROUPED_PLAN_SUFFIX: groupedPlanSuffix,
  IGNORED_HEADERS: ignoredHeaders.join(' '),
  KEY_HEADER: keyHeader,
  LARGE_LISTS_TASK: largeListsTask,
  LARGE_VALUES_TASK: largeValuesTask,
  MARK_KEY: markKey,
  MERGED_HEADER: mergedHeader,
  NESTING_HEADERS: nestingHeaders.join(' '),
  PROTOCOL_HEADERS: protocolHeaders.join(' '),
  REFERENCE_ARGUMENTS_HEADER: referenceArgumentsHeader,
  REPLACED_CALLS_HEADER: replacedCallsHeader,
  SENTINEL_BATCH: sentinelBatch,
  STEP_ID_HEADER: stepIdHeader,
  TOO_MANY_REQUESTS_CLASS: tooManyRequestsClass,
  UNIQUE_HEADER: uniqueHeader,
  UNSTARTED_HEADER: unstartedHeader,
  YIELDED_HEADER: yieldedHeader,

  // Times
  ATTEMPT_RETENTION_MS: attemptRetention.ageMs,
  CANCELLED_LEASE_MS,
  CATCH_UP_MS,
  DROPPED_RUN_SECONDS: droppedRunSeconds,
  EMPTY_KEYED_POLL_MS,
  LOG_AGE_MS: logLimits.ageMs,
  MARKED_SECONDS,
  MAX_REVOKE_AGE_MS,
  ORPHANED_SECONDS,
  PRIMARY_POLL_MS,
  RECORD_SECONDS: endedRunTtlSeconds,
  REPLACEMENT_LEASE_MS,
  REVOKED_MS,
  TOMBSTONE_SECONDS: tombstoneSeconds,
  WAKE_LIST_TTL_SECONDS,

  // Sizes and limits
  ADMISSION_SHARE,
  DEAD_LETTER_BATCH_SIZE,
  FAILURES_FOR_VERDICT: minFailures,
  FAILURES_IN_DOUBT: failuresPerDoubt,
  FETCHED_BYTES: limits.fetchedBytes,
  HEAD_BYTES,
  IN_FLIGHT_BYTES_PER_CALL: limits.inFlightBytesPerCall,
  KEY_OVERHEAD_BYTES,
  LOG_NAMESPACE_BYTES: logLimits.namespaceBytes,
  MARK_LENGTH: markLength,
  MAX_CACHE_REPLY_BYTES: maxCacheReplyBytes,
  MAX_DEAD_LETTERS,
  MAX_EVENT_LIST_BYTES: eventLimits.recordBytes,
  MAX_BROADCAST_BYTES,
  MAX_CLASS_CHARACTERS: limits.classNameCharacters,
  MAX_COMMAND_BYTES,
  MAX_LONE_REFUSALS,
  MAX_POOL_COMMANDS,
  MAX_RECORD_BYTES: limits.liveWorkerDrivenBytes,
  MAX_SAMPLED_BYTES: sampleLimits.bytes,
  MAX_SAMPLED_MESSAGES: sampleLimits.messages,
  MAX_TASK_CHARACTERS: failureLimits.characters,
  MAX_WAKE_LIST_LENGTH,
  MESSAGE_BATCH_SIZE,
  SENTINEL_BYTES: sentinelBatch.length,
  TAIL_BYTES,
  WHOLE_BYTES,
};

const constantPattern = /\b[A-Z_]{4,}\b/g;

/** A line of an assembled script, and the file and line that it comes from. */
export interface LuaLine {
  readonly path: string;
  readonly number: number;
  readonly text: string;
}

/**
 * Assembles a file. A line `--include PATH` stands for that file. Comments and indentation are removed, because they
 * would only make each pod larger.
 */
export function assembleLua(path: string): readonly LuaLine[] {
  return linesOf(path).flatMap((line, index) => {
    const included = includedBy(line, path);
    if (included !== undefined) return assembleLua(included);
    return isCode(line) ? [{ path, number: index + 1, text: codeOf(line) }] : [];
  });
}

function isCode(line: string): boolean {
  return !/^\s*(?:--|$)/.test(line);
}

function codeOf(line: string): string {
  return line.trim().replaceAll(constantPattern, (name) => String(constants[name] ?? name));
}

/** The files that a file includes directly. */
export function includesOf(path: string): readonly string[] {
  return linesOf(path).flatMap((line) => includedBy(line, path) ?? []);
}

function linesOf(path: string): readonly string[] {
  return readFileSync(join(ROOT, path), 'utf8').split('\n');
}

function includedBy(line: string, path: string): string | undefined {
  const relative = /^--include (.+)$/.exec(line)?.[1];
  return relative === undefined ? undefined : posix.join(posix.dirname(path), relative);
}

/** The file of every script. */
export const luaScriptPaths: readonly string[] = [shared, ofClients, ofTypeScript, ofLauncher, ofPackage].flatMap(
  (paths) => Object.values(paths),
);

/** How a language defines a string as the concatenation of literals and other constants. */
interface Syntax {
  readonly literal: (text: string) => string;
  readonly nameOfInclude: (path: string) => string;
  readonly defineInclude: (name: string, terms: readonly string[]) => string;
  readonly defineScript: (name: string, terms: readonly string[], path: string) => string;
}

/** Defines each script, and before them each included file once, however many scripts include it. */
function defineScripts(paths: Readonly<Record<string, string>>, syntax: Syntax): string {
  const includes = new Map<string, string>();
  const termsOf = (path: string, start = ''): string[] => {
    const terms: string[] = [];
    let text = start;
    for (const line of linesOf(path)) {
      const included = includedBy(line, path);
      if (included === undefined) {
        text += isCode(line) ? `${codeOf(line)}\n` : '';
        continue;
      }
      const name = syntax.nameOfInclude(included);
      if (!includes.has(included)) includes.set(included, syntax.defineInclude(name, termsOf(included)));
      terms.push(syntax.literal(text), name);
      text = '';
    }
    return [...terms, syntax.literal(text)].filter((term) => term !== syntax.literal(''));
  };
  const scripts = Object.entries(paths).map(([name, path]) => syntax.defineScript(name, termsOf(path, '\n'), path));
  return [...includes.values(), ...scripts].join('\n');
}

function constantNameOf(path: string): string {
  return path.replaceAll(/\W/g, '_').toUpperCase();
}

/** The annotation lets a bundler drop the scripts that a program does not use. */
function concatenation(terms: readonly string[]): string {
  return terms.length === 1 ? terms.join('') : `/* @__PURE__ */ concat(${terms.join(', ')})`;
}

const typeScript: Syntax = {
  literal: (text) => JSON.stringify(text),
  nameOfInclude: constantNameOf,
  defineInclude: (name, terms) => `const ${name} = ${concatenation(terms)};\n`,
  defineScript: (name, terms, path) => `/** ${path} */\nexport const ${name}Lua: string = ${concatenation(terms)};\n`,
};

const python: Syntax = {
  literal: (text) => `r"""${text}"""`,
  nameOfInclude: (path) => `_${constantNameOf(path)}`,
  defineInclude: (name, terms) => `${name} = ${terms.join(' + ')}`,
  defineScript: (name, terms) => `${name.replaceAll(/[A-Z]/g, '_$&').toUpperCase()}_LUA = ${terms.join(' + ')}`,
};

/** The scripts as a module, because a bundle has no files beside it. */
export function buildLuaScripts(): string {
  return [
    '// Made by npm run generate from the files that it names; do not edit.\n',
    "const concat = (...parts: string[]): string => parts.join('');\n",
    defineScripts({ ...shared, ...ofClients, ...ofTypeScript }, typeScript),
  ].join('\n');
}

/** The Python code with which the launcher assembles its scripts from the files that are packed with it. */
export function luaOfLauncher(): string {
  const scripts = Object.entries({ ...shared, ...ofLauncher });
  const textOf = (path: string): string =>
    [...linesOf(path).filter(isCode), ...includesOf(path).map(textOf)].join('\n');
  const used = new Set(scripts.flatMap(([, path]) => textOf(path).match(constantPattern) ?? []));
  const values = Object.entries(constants).filter(([name]) => used.has(name));
  return [
    '_lua = LuaFiles({',
    ...values.map(([name, value]) => `    "${name}": ${JSON.stringify(String(value))},`),
    '})',
    ...scripts.map(([name, path]) => python.defineScript(name, [`_lua.script("${path}")`], path)),
    'del _lua',
  ].join('\n');
}

/** The Python code that defines the scripts of `arpeggio_celery`. It has their text, because pip builds it without Node. */
export function luaOfPackage(): string {
  return defineScripts({ ...ofClients, ...ofPackage }, python);
}
