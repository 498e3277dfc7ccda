import type { JsonText } from '#core/base/json-text.ts';
import type { SignalReply, SignalRequest } from '#core/runs/workflow/signals/accept-signal.ts';
import { decodeCheckpoint, encodeCheckpoint } from '#core/runs/workflow/recovery/checkpoint.ts';
import { deliverSignal } from '#io/runs/deliver-signal.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import type { RunEngine } from '#operator/engine/run-engine.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { seen } from './ended-run.ts';
import { RunWorld, type Taken } from './run-world.ts';

/** One run with loops or waits, and what can happen to it: answers, signals, restarts and data losses. */
export class ComposedRun {
  readonly world: RunWorld;
  readonly #spec: object;
  engine: RunEngine;
  driver: RunDriver;

  private constructor(world: RunWorld, spec: object, engine: RunEngine, driver: RunDriver) {
    this.world = world;
    this.#spec = spec;
    this.engine = engine;
    this.driver = driver;
  }

  static async begin(spec: object, world = new RunWorld()): Promise<ComposedRun> {
    const engine = await world.engine();
    return new ComposedRun(world, spec, engine, await world.begin(engine, spec));
  }

  seen() {
    return seen(this.world, this.driver);
  }

  async stored() {
    const stored = await this.world.store.read(this.driver.run.key);
    if (stored === undefined) throw new Error('the run is not stored');
    return stored;
  }

  /** Answers the oldest message. */
  async succeed(result: unknown): Promise<Taken> {
    const taken = this.world.take();
    await this.world.succeed(taken, result);
    return taken;
  }

  async fail(type?: string): Promise<Taken> {
    const taken = this.world.take();
    await this.world.fail(taken, type);
    return taken;
  }

  /** Stores a signal. The engine has not noticed it yet. */
  send(name: string, value: unknown, more: Partial<SignalRequest> = {}): Promise<SignalReply> {
    const request = { name, sender: 'ada', groups: [], verified: true, ...more };
    const { key, plan } = this.driver.run;
    const text = value === undefined ? {} : { value: JSON.stringify(value) as JsonText };
    return deliverSignal(this.world.store, { key, plan }, { ...text, ...request });
  }

  async signal(name: string, value: unknown, more: Partial<SignalRequest> = {}): Promise<SignalReply> {
    const reply = await this.send(name, value, more);
    await this.world.clock.advance(500);
    return reply;
  }

  async configure(settings: Partial<RunWorld['settings']>): Promise<void> {
    this.world.settings = { ...this.world.settings, ...settings };
    this.driver.configure(this.world.settings);
    await settle();
  }

  async restart(): Promise<void> {
    this.engine.close();
    this.engine = await this.world.engine();
    this.driver = await this.world.begin(this.engine, this.#spec);
  }

  /** Redis loses all runs and messages, and the operator stays. */
  async loseRedis(): Promise<void> {
    this.world.store.revert();
    this.world.waiting.length = 0;
    this.world.store.notifyServerChanged();
    await settle();
  }

  /** Redis and the operator lose everything. Only the checkpoint in the status remains. */
  async loseAll(): Promise<void> {
    const { world, driver } = this;
    const { key, plan, remembered } = driver.run;
    const { head } = remembered;
    // The digest of a scenario is the text of its spec, which a checkpoint cannot hold.
    const decoded = decodeCheckpoint(encodeCheckpoint({ ...head, ...remembered, digest: '0' }) ?? '', key.uid);
    const checkpoint = decoded && { ...decoded, digestStart: head.digest.slice(0, 8) };
    this.engine.close();
    world.store.revert();
    world.waiting.length = 0;
    this.engine = await world.engine();
    const shown = { run48: key.run48, rev: head.rev, round: head.round, running: 0, checkpoint };
    const order = { uid: key.uid, plan, digest: head.digest, settings: world.settings, router: world.router, shown };
    const resumed = await this.engine.begin({ ...order, onChange: () => undefined });
    if (resumed === undefined) throw new Error('the run was not recovered');
    this.driver = resumed;
    resumed.release();
    await settle();
  }
}
