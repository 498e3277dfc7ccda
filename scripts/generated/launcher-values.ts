// Generates the Python module with the constants that the launcher of Celery workers shares with the TypeScript code:
// Redis keys, message headers, limits and Lua scripts. Each value is thereby defined only once.
import { outlineLimits } from '#core/tasks/attempts/jobs/canvas-links.ts';
import { clockLimits } from '#core/base/cluster-time.ts';
import {
  eventTtlMs,
  eventLimits,
  eventTimes,
  interruptedError,
  serverLostError,
  replacesHeader,
} from '#core/tasks/attempts/attempt-event.ts';
import { healthReportLimits } from '#core/tasks/attempts/ejection.ts';
import { openPartsKey, partRanSuffix } from '#core/tasks/attempts/open-parts.ts';
import { addedField, clearedField, followsHeader } from '#core/celery/headers/continuation-placeholders.ts';
import { awsDomains, defaultAwsDomain } from '#core/connection/aws-hosts.ts';
import { noIdentityMessage, issuerErrorAdvice, renewKeysBeforeMs } from '#core/connection/pod-identity.ts';
import { TEMPORARY_REFUSAL_PATTERN } from '#core/connection/temporary-refusals.ts';
import { earlyAckMarker, forbiddenByApp } from '#core/runs/workflow/state/runs-once.ts';
import { limits } from '#core/base/limits.ts';
import { republishedHeader, routedHeader } from '#core/celery/amqp-message.ts';
import { binaryHeader, defaultTensorKey } from '#core/celery/values/binary-value.ts';
import { maxPreviewLength, omittedKey, previewField } from '#core/celery/values/preview.ts';
import { byteRangeLimits, streamHeader, listReadLimits } from '#core/celery/values/streamed-arguments.ts';
import { copyResultsHeader, copyResultsTask } from '#core/celery/results/copy-request.ts';
import { errbackHeader } from '#core/celery/carrier.ts';
import { describeAppProtocol } from '#core/celery/describe-app-protocol.ts';
import { arraysHeader, inlineKey, inlineUrl } from '#core/celery/values/inline-value.ts';
import { joinHeader } from '#core/celery/values/join-header.ts';
import * as largeValue from '#core/celery/values/large-value.ts';
import { heldOnlyArgument } from '#core/celery/control/inspection.ts';
import { MAX_POOL_COMMANDS, poolCommandTargets } from '#core/celery/control/pool-command.ts';
import { EVENTS_HOLD_SECONDS } from '#core/celery/control/stored-broadcast.ts';
import { celeryReleases, notAttachedText, unusableImageExitCode } from '#core/celery/launcher-protocol.ts';
import {
  mergedHeader,
  MAX_MERGED_RESULT_BYTES,
  uniqueHeader,
  unsharedAdvice,
} from '#core/celery/headers/merged-call.ts';
import * as survivor from '#core/celery/headers/running-primary.ts';
import { defaultPriorityLists } from '#core/celery/queue-key.ts';
import { APP_REPORT_SECONDS, MAX_WIRE_FORMATS } from '#core/celery/wire-format.ts';
import { MAX_DEATHS, yieldedHeader } from '#core/celery/headers/redelivery.ts';
import { resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import { copyField } from '#core/celery/results/result-copy.ts';
import { appSettings, replacedBy } from '#core/celery/settings/app-settings.ts';
import { mayRetryHeader, stepIdHeader } from '#core/celery/headers/step-id-header.ts';
import * as message from '#core/celery/task-message.ts';
import * as refusals from '#core/connection/value-store-errors.ts';
import { valueVolumePath, volumeErrorAdvice } from '#core/connection/value-volume.ts';
import { refusalReport } from '#core/tasks/execution/refused-write.ts';
import { resultsPing } from '#core/tasks/execution/results-ping.ts';
import { routeAttribute } from '#core/runs/from-celery/app/declared-options.ts';
import { gkeDriverFolder, gpuRefusalReason, gpuTimes } from '#core/pools/gpu-report.ts';
import { serverHost, serverStartNumber, serverTimes } from '#core/pools/server-checks.ts';
import { suspectGroups } from '#core/celery/headers/suspicion.ts';
import { gpuSampleLimits } from '#core/pools/gpu-use.ts';
import { deletedNamespaceCheck } from '#core/pools/deleted-namespace-check.ts';
import { gpuOutOfMemory, maySplitHeader } from '#core/pools/out-of-memory.ts';
import { logLimits } from '#core/tasks/logs/stored-log.ts';
import {
  contextHeaders,
  ignoredHeaders,
  nestingHeaders,
  protocolHeaders,
} from '#core/queues/traffic/ignored-headers.ts';
import { MAX_ONE_TRIP_RESULT_BYTES } from '#core/runs/worker-driven/one-trip-step.ts';
import { canvasHeader } from '#core/runs/worker-driven/step-claim.ts';
import { attemptEventListBytesKey, attemptEventListKey } from '#io/attempts/attempt-event-writer.ts';
import {
  DEATH_INVESTIGATION_SECONDS,
  MARKED_SECONDS,
  KILL_MARK_PREFIX,
  BrokerKeys,
  ORPHANED_SECONDS,
  MAX_DEAD_LETTERS,
  KEPT_STARTS,
} from '#io/brokers/broker-keys.ts';
import { etaHoldMs } from '#io/brokers/schedule.ts';
import { workerTagPrefix } from '#io/brokers/delivery-tag.ts';
import { identityHeaders } from '#io/brokers/rabbitmq/in-flight/call-identity.ts';
import { deathCauseTimings, unknownCause } from '#core/pools/death-cause.ts';
import { CAUSE_FIELD_PREFIX } from '#io/brokers/redis/in-flight/death-causes.ts';
import { LAST_REPORT_MEMBER } from '#io/brokers/redis/in-flight/unacked-sets.ts';
import { LEASE_MS } from '#io/brokers/redis/redis-lease.ts';
import { logKeys } from '#io/logs/log-store.ts';
import { FULL_REDIS_PATTERN, KEY_OVERHEAD_BYTES } from '#io/redis/full-redis-limits.ts';
import { RunKeys } from '#io/runs/run-keys.ts';
import { joinCountsKey } from '#io/values/redis/redis-join-counter.ts';
import { deletionRequestsKey, valueRunsKey, volumeErrorKey, volumeErrorTtlMs } from '#io/values/redis/value-index.ts';
import { luaOfLauncher } from './lua-scripts.ts';

export const launcherValuesPath = 'python/arpeggio_launcher/shared_with_operator.py';

const keys = new BrokerKeys('');

const sections: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  'The launcher and its pod': {
    OLDEST_CELERY: celeryReleases.oldest,
    NEWEST_CELERY: celeryReleases.newest,
    UNFIT_EXIT_CODE: unusableImageExitCode,
    NOT_ATTACHED_TEXT: notAttachedText,
    ROUTE_ATTRIBUTE: routeAttribute,
    DESCRIBE_OPTION: describeAppProtocol.option,
    DESCRIPTION_BEGUN: describeAppProtocol.begun,
    DESCRIPTION_MARK: describeAppProtocol.mark,
  },
  'The verdicts on the settings of an app (core/celery/settings/app-settings.ts)': {
    KNOWN_SETTINGS: appSettings.flatMap(({ names }) => names),
    REPLACED_SETTINGS: Object.fromEntries(replacedBy),
  },
  'Keys of Redis, below the prefix of the books (io/brokers/broker-keys.ts). A name follows a last colon.': {
    UNACKED_SETS_KEY: keys.unackedSets,
    UNACKED_MESSAGES_KEY: keys.unackedSet('').unacked,
    UNACKED_INDEX_KEY: keys.unackedSet('').unackedIndex,
    REPORTED_MEMBER: LAST_REPORT_MEMBER,
    STARTS_KEY: keys.incarnationCounter(''),
    LIVES_KEY: keys.workerStarts(''),
    CAUSE_FIELD: CAUSE_FIELD_PREFIX,
    LEASE_KEY: keys.lease(''),
    KILL_TIME_KEY: keys.killTime(''),
    REST_KEY: keys.cordon(''),
    BATCHING_KEY: keys.batching(''),
    CALL_KEY: keys.call(''),
    VOID_KEY: keys.voidedClaims(''),
    WAKE_LIST_KEY: keys.wakeList(''),
    LIST_IN_USE_KEY: keys.listInUse(''),
    EARLY_TAGS_KEY: keys.earlyTags(''),
    TAG_START: workerTagPrefix('').slice(0, -1),
    WITHDRAWN_KEY: keys.marked,
    KILL_MARK_PREFIX,
    DEATHS_KEY: keys.deaths,
    LOST_KEY: keys.lost(''),
    DEAD_LETTERS_KEY: keys.deadLetters(''),
    BEAT_KEY: keys.beat,
    ORPHANED_SECONDS,
    SEND_AGAIN_KEY: keys.toRepublish,
    QUEUE_RULES_KEY: keys.traffic,
    CLOCK_OFFSET_KEY: keys.clockOffset,
    CLOCK_TOLERANCE_MS: clockLimits.toleranceMs,
    CLOCK_INTERVAL_MS: clockLimits.intervalMs,
    KEPT_FAILURES_KEY: keys.keptFailures,
    WIRE_FORMATS_KEY: keys.wireFormats,
    REPORTED_TASKS_KEY: keys.reportedTasks,
    APP_REPORT_SECONDS,
    MAX_WIRE_FORMATS,
    PRIORITY_SEPARATOR: defaultPriorityLists.separator,
    PRIORITY_STEPS: defaultPriorityLists.steps,
  },
  Limits: {
    LEASE_MS,
    HEALTH_REPORT_LIMITS: healthReportLimits,
    KEY_OVERHEAD_BYTES,
    FULL_REDIS_PATTERN,
    TEMPORARY_REFUSAL_PATTERN,
    REFUSAL_REPORT: refusalReport,
    RESULTS_PING: resultsPing,
    MAX_DEATHS,
    KEPT_STARTS,
    CAUSE_WAIT_MS: deathCauseTimings.waitMs,
    UNKNOWN_CAUSE: unknownCause,
    MAX_DEAD_LETTERS,
    LOCKED_OUT_SECONDS: limits.lockedOutMs / 1000,
    STOP_WAIT_SECONDS: limits.workerStopWaitSeconds,
    MAX_VALUE_BYTES: limits.largeValueBytes,
  },
  'Headers of messages (core/celery/task-message.ts)': {
    KEY_HEADER: message.keyHeader,
    STEP_ID_HEADER: stepIdHeader,
    MAY_RETRY_HEADER: mayRetryHeader,
    CANVAS_HEADER: canvasHeader,
    MAX_ONE_TRIP_RESULT_BYTES,
    UNIQUE_HEADER: uniqueHeader,
    MERGED_HEADER: mergedHeader,
    MAX_MERGED_RESULT_BYTES,
    UNSHARED_ADVICE: unsharedAdvice,
    REPLACED_CALLS_HEADER: survivor.replacedCallsHeader,
    MERGED_INTO_FIELD: survivor.mergedIntoField,
    REVOKE_UNIQUE_COMMAND: survivor.revokeUniqueCommand,
    PRIMARY_POLL_MS: survivor.PRIMARY_POLL_MS,
    MAX_WATCHED_CALLS: survivor.MAX_WATCHED_CALLS,
    MAX_COPIED_STATE_BYTES: survivor.MAX_COPIED_STATE_BYTES,
    COPY_RESULTS_HEADER: copyResultsHeader,
    COPY_RESULTS_TASK: copyResultsTask,
    COPY_FIELD: copyField,
    MAX_CLIENT_ID_RESULT_BYTES: limits.listBytes,
    ERRBACK_HEADER: errbackHeader,
    EARLY_ACK_MARKER: earlyAckMarker,
    NO_SECOND_RUN: forbiddenByApp,
    ON_LOST_HEADER: message.onLostHeader,
    DELIVERIES_HEADER: message.deliveriesHeader,
    DEATHS_HEADER: message.deathsHeader,
    YIELDED_HEADER: yieldedHeader,
    LOST_WITH_HEADER: message.lostWithHeader,
    MAX_DEATHS_HEADER: message.maxDeathsHeader,
    SUSPECT_HEADER: message.suspectHeader,
    NAME_WORKER_HEADER: message.nameWorkerHeader,
    SENT_AGAIN_HEADER: message.resentHeader,
    ETA_HOLD_SECONDS: etaHoldMs / 1000,
    SENT_ANEW_HEADER: republishedHeader,
    ROUTED_HEADER: routedHeader,
    BEAT_SENDING_HEADER: message.beatSendingHeader,
    TELLING_HEADERS: identityHeaders,
  },
  'Large values (core/celery/values/large-value.ts). Their keys stand below the prefix of the results.': {
    VALUES_ABOVE_HEADER: largeValue.valuesAboveHeader,
    VALUES_IN_HEADER: largeValue.valuesInHeader,
    CACHE_FOLDER_START: largeValue.cacheFolderPrefix,
    GIVEN_VALUES_HEADER: largeValue.referenceArgumentsHeader,
    GIVEN_VALUES_TASK: largeValue.largeValuesTask,
    GIVEN_LISTS_TASK: largeValue.largeListsTask,
    JOIN_HEADER: joinHeader,
    JOIN_COUNTS_KEY: joinCountsKey('{run}'),
    KEPT_RESULTS_KEY: new RunKeys('').kept('{run}'),
    VALUE_RANGE_KEY: largeValue.rangeKey,
    BINARY_HEADER: binaryHeader,
    ARRAYS_HEADER: arraysHeader,
    INLINE_KEY: inlineKey,
    INLINE_URL: inlineUrl,
    REGISTER_TYPE_ADVICE: refusals.registerTypeAdvice,
    TENSOR_KEY: defaultTensorKey,
    PREVIEW_FIELD: previewField,
    MAX_PREVIEW_LENGTH: maxPreviewLength,
    OMITTED_KEY: omittedKey,
    STREAM_HEADER: streamHeader,
    LIST_AHEAD_BYTES: listReadLimits.aheadBytes,
    VALUE_READ_CONCURRENCY: listReadLimits.atOnce,
    MIN_BYTE_RANGE: byteRangeLimits.minBytes,
    BYTE_RANGES_PER_VALUE: byteRangeLimits.perValue,
    BYTE_RANGES_PER_PROCESS: byteRangeLimits.perProcess,
    UNREAD_RESULTS: refusals.unavailableArgumentMessage,
    GONE_RESULTS: refusals.missingResultsMessage,
    BINARY_NEEDS_STORE: refusals.binaryNeedsStoreMessage,
    VALUE_URL_KEY: largeValue.urlKey,
    VALUE_MARK_KEY: largeValue.markKey,
    VALUE_RUNS_KEY: valueRunsKey,
    LEFT_VALUES_KEY: deletionRequestsKey,
    VOLUME_TROUBLE_KEY: volumeErrorKey,
    VOLUME_TROUBLE_MS: volumeErrorTtlMs,
    VOLUME_PATH: valueVolumePath,
    GONE_VALUE: refusals.missingValueMessage,
    STORE_WAYS_OUT: refusals.storeErrorAdvice,
    OTHER_WAYS_OUT: refusals.fallbackStoreAdvice,
    PASSING_CODES: refusals.transientErrorCodes,
    ISSUER_WAYS_OUT: issuerErrorAdvice,
    AWS_DOMAINS: awsDomains,
    USUAL_AWS_DOMAIN: defaultAwsDomain,
    VOLUME_TROUBLES: volumeErrorAdvice,
  },
  'The record of attempts (core/tasks/attempts/attempt-event.ts). Its keys stand below the prefix of the results.': {
    RECORD_KEY: attemptEventListKey,
    RECORD_BYTES_KEY: attemptEventListBytesKey,
    RESULT_KEY: resultKeyPrefix,
    REPLACES_HEADER: replacesHeader,
    NO_IDENTITY: noIdentityMessage,
    RENEW_KEYS_BEFORE_MS: renewKeysBeforeMs,
    FOLLOWS_HEADER: followsHeader,
    CLEARED_FIELD: clearedField,
    ADDED_FIELD: addedField,
    OPEN_PARTS_KEY: openPartsKey,
    PART_RAN_SUFFIX: partRanSuffix,
    EVENT_TTL_MS: eventTtlMs,
    EVENT_BATCH_MS: eventTimes.batchMs,
    MAX_OUTLINE_STEPS: outlineLimits.steps,
    MAX_OUTLINE_LIST: outlineLimits.inList,
    MAX_OUTLINE_GROUPS: outlineLimits.groups,
    REPORT_BEGUN_AFTER_MS: eventTimes.reportBegunAfterMs,
    REPEAT_BEGUN_MS: eventTimes.repeatBegunMs,
    INTERRUPTED_ERROR: interruptedError,
    MAX_ERROR_CHARACTERS: eventLimits.errorCharacters,
    ROLL_CALL_MS: eventTimes.snapshotIntervalMs,
    MAX_IN_ROLL_CALL: eventLimits.inSnapshot,
    MAX_TRACEBACK_CHARACTERS: eventLimits.tracebackCharacters,
    MAX_TRACEBACKS: eventLimits.tracebacks,
    MAX_TRACEBACKS_OF_KIND: eventLimits.tracebacksOfKind,
    MAX_EVENTS_IN_BATCH: eventLimits.inBatch,
    MAX_WAITING_EVENTS: eventLimits.waiting,
  },
  'batches of single calls (core/queues/traffic/ignored-headers.ts)': {
    BATCH_HEADER: message.batchHeader,
    PROTOCOL_HEADERS: protocolHeaders,
    NESTING_HEADERS: nestingHeaders,
    CONTEXT_HEADERS: contextHeaders,
    IGNORED_HEADERS: ignoredHeaders,
  },
  'servers (core/pools/server-checks.ts)': {
    SERVER_HOST: serverHost,
    SERVER_TIMES: serverTimes,
    SERVER_START_NUMBER: serverStartNumber,
    SERVER_LOST_ERROR: serverLostError,
    SUSPECT_GROUPS: suspectGroups,
    DEATH_INVESTIGATION_SECONDS,
    MARKED_SECONDS,
  },
  'GPUs (core/pools/)': {
    GKE_DRIVER_FOLDER: gkeDriverFolder,
    GPU_REFUSAL_REASON: gpuRefusalReason,
    GPU_TIMES: gpuTimes,
    GPU_SAMPLE_LIMITS: gpuSampleLimits,
    DELETED_NAMESPACE_PATH: deletedNamespaceCheck.path,
    DELETED_NAMESPACE_ANSWER: deletedNamespaceCheck.answer,
    DELETED_NAMESPACE_SECONDS: deletedNamespaceCheck.intervalMs / 1000,
    GPU_OUT_OF_MEMORY: gpuOutOfMemory.source,
    MAY_SPLIT_HEADER: maySplitHeader,
  },
  'The logs of attempts (core/tasks/logs/stored-log.ts). Their keys stand below the prefix of the results.': {
    LOG_KEYS: logKeys,
    MAX_LOG_BYTES: logLimits.attemptBytes,
    LONG_STEP_MS: logLimits.longStepMs,
    SAVE_RUNNING_LOGS_MS: logLimits.saveRunningMs,
    SEND_LOGS_MS: logLimits.sendMs,
    MAX_WAITING_LOGS: logLimits.waiting,
    MAX_LOGS_IN_WRITE: logLimits.inWrite,
  },
  'Remote control for later workers (io/brokers/remote-control/)': {
    CONTROL_KEY: keys.control,
    EVENTS_HOLD_SECONDS,
    MAX_POOL_COMMANDS,
    POOL_COMMAND_TARGETS: poolCommandTargets,
  },
  'Messages that wait for their eta (io/brokers/redis/schedule.lua)': {
    HELD_ONLY_ARGUMENT: heldOnlyArgument,
    SCHEDULE_QUEUES_KEY: `${keys.schedule}queues`,
  },
};

/** Returns the text of the Python module. */
export function buildLauncherValues(): string {
  const texts = Object.entries(sections).map(([title, values]) =>
    [`# ${title}`, ...Object.entries(values).map(([name, value]) => `${name} = ${toPythonLiteral(value)}`)].join('\n'),
  );
  const head = '"""Made by npm run generate from scripts/generated/launcher-values.ts; do not edit."""';
  const lua = `# The scripts in .lua files (scripts/generated/lua-scripts.ts)\n${luaOfLauncher()}`;
  return `${[head, 'from .lua_files import LuaFiles', ...texts, lua].join('\n\n')}\n`;
}

export function toPythonLiteral(value: unknown, indent = ''): string {
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'string' && value.includes('\n')) return `r"""${value}"""`;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return JSON.stringify(value);
  const inner = `${indent}    `;
  const lines = Object.entries(value).map(
    ([key, each]) => `${inner}${toPythonLiteral(key)}: ${toPythonLiteral(each, inner)},\n`,
  );
  return `{\n${lines.join('')}${indent}}`;
}
