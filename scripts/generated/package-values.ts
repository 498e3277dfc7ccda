// Generates the Python module with the constants that the client package `arpeggio_celery` shares with the TypeScript
// code: the Redis keys, headers, limits and Lua scripts of worker-driven runs.
import { limits } from '#core/base/limits.ts';
import { reservedHeaders } from '#core/celery/headers/client-headers.ts';
import { resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import { stepIdHeader } from '#core/celery/headers/step-id-header.ts';
import { batchHeader, keyHeader } from '#core/celery/task-message.ts';
import { inFlightKeyPrefix } from '#core/connection/amqp-broker.ts';
import { maxUncollapsedGroupSize } from '#core/runs/from-celery/collapse-groups.ts';
import { RULE_CACHE_MS } from '#core/runs/worker-driven/direct-rule.ts';
import { followsHeader } from '#core/celery/headers/continuation-placeholders.ts';
import { extendedResultHeader } from '#core/celery/results/extended-result.ts';
import { canvasHeader, ignoredResultsHeader, preparedOption } from '#core/runs/worker-driven/step-claim.ts';
import { titleHeader } from '#core/resources/workflow/run-title.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { toPythonLiteral } from './launcher-values.ts';
import { luaOfPackage } from './lua-scripts.ts';

export const packageValuesPath = 'python/arpeggio_celery/shared_with_operator.py';

const keys = new BrokerKeys('');

const values: Readonly<Record<string, unknown>> = {
  QUEUE_RULES_KEY: keys.traffic,
  DIRECT_RULE_KEY: keys.directRule(''),
  RABBITMQ_IN_FLIGHT_PREFIX: inFlightKeyPrefix('', { vhost: '{vhost}' }),
  RESULT_KEY: resultKeyPrefix,
  RULE_CACHE_MS,
  KEY_HEADER: keyHeader,
  BATCH_HEADER: batchHeader,
  STEP_ID_HEADER: stepIdHeader,
  CANVAS_HEADER: canvasHeader,
  FOLLOWS_HEADER: followsHeader,
  EXTENDED_RESULT_HEADER: extendedResultHeader,
  TITLE_HEADER: titleHeader,
  IGNORED_RESULTS_HEADER: ignoredResultsHeader,
  RESERVED_HEADERS: [...reservedHeaders],
  PREPARED_OPTION: preparedOption,
  MAX_TITLE_LENGTH: limits.titleCharacters,
  MAX_ELEMENTS: limits.workerDrivenSteps,
  MAX_CANVAS_BYTES: limits.workerDrivenBytes,
  MAX_GROUP_SIZE: maxUncollapsedGroupSize,
};

export function buildPackageValues(): string {
  const head = '"""Made by npm run generate from scripts/generated/package-values.ts; do not edit."""';
  const lines = Object.entries(values).map(([name, value]) => `${name} = ${toPythonLiteral(value)}`);
  return `${[head, '', ...lines, luaOfPackage()].join('\n')}\n`;
}
