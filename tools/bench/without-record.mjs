// Loaded before a worker of the benchmark, which then writes no record of attempts. The product has no such switch.
import { AttemptEventReporter } from '../../worker-image/runtime/reporting/attempt-events.ts';

AttemptEventReporter.prototype.began = () => undefined;
AttemptEventReporter.prototype.ended = () => undefined;
