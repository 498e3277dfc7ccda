// Entry point of the operator process: reads the configuration and the Kubernetes credentials, starts the operator with
// all controllers, and stops it on a termination signal.
import { programCredentials } from '#io/kube/kubeconfig/load-kubeconfig.ts';
import { openLog, openSynchronousLog } from '#io/process/log.ts';
import { configOrExit, logUnhandledErrors, stopOnSignal } from '#io/process/setup.ts';
import { scheduleStartupGc } from '#io/process/force-gc.ts';
import { useNewestTimeZoneData } from '#io/process/time-zone-data.ts';
import { exitIfAskedForVersion, version } from '#io/process/version.ts';
import { fitHeapToContainer } from '#io/process/heap-limit.ts';
import { parseConfig } from './config.ts';
import { controllerSetups } from './controllers/controller-setups.ts';
import { startOperator } from './operator.ts';

exitIfAskedForVersion();
fitHeapToContainer();
const config = configOrExit(parseConfig);
const log = openLog(config);
logUnhandledErrors(log);
useNewestTimeZoneData((text) => openSynchronousLog(config).warn({}, text));

const kubeConfig = configOrExit(programCredentials);
const operator = await startOperator({ kubeConfig, config, log, setups: controllerSetups });
log.info({ version: process.env['ARPEGGIO_VERSION'] ?? version, healthPort: operator.healthPort }, 'started');
operator.ready.then(
  () => {
    log.info({}, 'the watch caches are synced');
    scheduleStartupGc();
  },
  (error: unknown) => log.error({ err: error }, 'the watch caches could not be synced'),
);
stopOnSignal(log, () => operator.stop());
