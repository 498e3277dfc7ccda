import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { OutboxEntry } from '#io/brokers/outbox-entry.ts';
import type { RunBroker, RunPorts } from '#operator/engine/ports/run-ports.ts';
import type { RunStore } from '#io/runs/run-store.ts';
import type { PlantedBug } from './planted-bug.ts';
import { withBrokerOutage, type SwarmConfig } from '../world-config/swarm-config.ts';

/**
 * Planted bugs, which the simulation must detect, for worlds whose broker is a separate Redis that accepts no messages
 * for minutes.
 */
export const brokerBugs: Readonly<Record<string, PlantedBug>> = {
  hostage: {
    what: 'while a message cannot be sent nothing of any run is decided',
    within: 200,
    options: { kinds: [], swarm: withBrokerDown, ports: blockRunsWhilePublishing },
  },
  stubborn: {
    what: 'a client keeps what could not be sent, and sends it once its broker is back, whatever has become of the run',
    within: 200,
    options: { kinds: [], swarm: withBrokerDown, ports: resendForever },
  },
};

function withBrokerDown(drawn: SwarmConfig): SwarmConfig {
  return withBrokerOutage(drawn, { cancels: 0.7, deadlines: 0.5, bounds: 0.3 });
}

function blockRunsWhilePublishing(ports: RunPorts): RunPorts {
  let isBroken = false;
  const publish = async (entries: readonly OutboxEntry[]): Promise<void> => {
    isBroken = true;
    await ports.broker.publish(entries);
    isBroken = false;
  };
  const advance: RunStore['advance'] = (run, request) =>
    isBroken ? Promise.reject(new BrokerUnavailable('a message waits')) : ports.store.advance(run, request);
  return { ...ports, broker: withMethods(ports.broker, { publish }), store: withMethods(ports.store, { advance }) };
}

const resendDelayMs = 1_000;

function resendForever(ports: RunPorts): RunPorts {
  const sendLater = (entries: readonly OutboxEntry[]): void => {
    ports.clock.after(resendDelayMs, () => void ports.broker.publish(entries).catch(() => sendLater(entries)));
  };
  const publish: RunBroker['publish'] = (entries) =>
    ports.broker.publish(entries).catch((error: unknown) => {
      sendLater(entries);
      throw error;
    });
  return { ...ports, broker: withMethods(ports.broker, { publish }) };
}

/** Returns a proxy of the object in which some methods are replaced. */
function withMethods<T extends object>(original: T, methods: Partial<T>): T {
  return new Proxy(original, {
    get: (target, name) => (Reflect.get(methods, name) as unknown) ?? (Reflect.get(target, name) as unknown),
  });
}
