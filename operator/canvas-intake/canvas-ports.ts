// Opens and caches, for each connection, the broker client, result store and helpers that the controllers of canvases
// from Celery clients use.
import type { CanvasBroker } from '#io/brokers/canvas-broker.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import type { ConnectionRegistry } from '../connections/connection-registry.ts';
import type { ConnectionRef, OpenConnection } from '../connections/connection-state.ts';
import { RoutingProbes } from './routing-probes.ts';
import { CanvasReader } from './canvas-reader.ts';
import { DeclaredTaskOptions } from './declared-task-options.ts';

/** The parts of a connection that the controllers of sent canvases use. */
export interface CanvasPorts {
  readonly connection: OpenConnection;
  readonly canvases: CanvasBroker;
  readonly reader: CanvasReader;
  readonly taskOptions: DeclaredTaskOptions;
  readonly inquiries: RoutingProbes;
  readonly results: Pick<ResultStore, 'read' | 'store' | 'preview' | 'forget'>;
}

/** Opens the ports of each connection once, and closes those of connections that are no longer open. */
export class CanvasPortsRegistry {
  readonly #connections: ConnectionRegistry;
  readonly #open = new Map<OpenConnection, CanvasPorts>();
  readonly #resultsOn: (connection: OpenConnection) => ResultStore;

  constructor(connections: ConnectionRegistry, resultsOn: (connection: OpenConnection) => ResultStore) {
    this.#resultsOn = resultsOn;
    this.#connections = connections;
  }

  /** Returns undefined while the connection is not ready. */
  get(ref: ConnectionRef): CanvasPorts | undefined {
    const state = this.#connections.get(ref);
    if (state.state !== 'Ready') return undefined;
    const ports = this.#open.get(state.connection) ?? openPorts(state.connection, this.#resultsOn(state.connection));
    this.#open.set(state.connection, ports);
    return ports;
  }

  /** Closes the ports of connections that are no longer ready. Call it when the state of a connection has changed. */
  closeUnused(): void {
    const ready = this.#connections.listReady();
    for (const [connection, { canvases }] of this.#open) {
      if (ready.includes(connection)) continue;
      canvases.close();
      this.#open.delete(connection);
    }
  }

  close(): void {
    for (const { canvases } of this.#open.values()) canvases.close();
    this.#open.clear();
  }
}

function openPorts(connection: OpenConnection, results: ResultStore): CanvasPorts {
  const canvases = connection.broker.openCanvases();
  return {
    connection,
    canvases,
    reader: new CanvasReader(),
    taskOptions: new DeclaredTaskOptions(),
    inquiries: new RoutingProbes(),
    results,
  };
}
