import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import type { ObjectlessRequest } from '#io/objectless/objectless-store.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import type { WorkerFleet } from '../actors/worker-fleet.ts';
import { Actor } from '../kernel/actor.ts';
import type { Chance } from '../kernel/chance.ts';
import { canvasQueue } from '../queues.ts';
import { namespace, type Surroundings } from '../surroundings.ts';
import { CanvasCase } from './canvas-case.ts';
import { CanvasJudge } from '../oracle/canvas-judge.ts';
import { drawSentCanvas, uuidBy } from './sent-canvas.ts';
import type { SentSwarm } from './sent-swarm.ts';
import type { WrittenCanvas } from './written-canvases.ts';

const changes: Readonly<Record<ObjectlessRequest, object>> = {
  Workflow: {},
  Cancel: { cancel: true },
  Retry: { retryFailed: 1 },
};

/** A request that finds no run is made again after this time. */
const againMs = 700;

/** A Celery client that sends canvases, and a user who cancels, retries and promotes their runs as the dashboard does. */
export class CeleryClient {
  readonly judge: CanvasJudge;
  readonly #actor = new Actor('client');
  readonly #world: Surroundings;
  readonly #sent: SentSwarm;
  readonly #chance: Chance;

  constructor(world: Surroundings, sent: SentSwarm) {
    this.#world = world;
    this.#sent = sent;
    this.#chance = world.chance.split('client');
    const cases =
      sent.written?.map((each) => this.#caseOf(each)) ??
      Array.from({ length: sent.canvases }, (_, nth) => this.#draw(`c${nth}`));
    this.judge = new CanvasJudge(world, sent, cases);
  }

  begin(fleet: WorkerFleet): void {
    fleet.executeSent = (called) => this.judge.execute(called);
    this.judge.begin();
    for (const each of this.judge.cases)
      this.#world.timeline.in(
        this.#chance.between(1, this.#sent.isBurst ? 50 : 2_000),
        this.#actor,
        `sends ${each.name}`,
        () => this.#send(each),
      );
  }

  #caseOf({ canvas, failing }: WrittenCanvas): CanvasCase {
    return new CanvasCase(uuidBy(this.#chance), canvas, {
      failing,
      isRetried: false,
      isCancelled: false,
      isPromoted: false,
    });
  }

  #draw(name: string): CanvasCase {
    const chance = this.#chance;
    const { givenIds, failures, cancels, promotions, retries, isBurst } = this.#sent;
    const isCancelled = chance.happens(cancels);
    const canvas = drawSentCanvas(chance, {
      name,
      givesIds: chance.happens(givenIds),
      isEndless: isCancelled,
      isWide: isBurst && !isCancelled,
      retries,
    });
    const failing = !isCancelled && chance.happens(failures) ? chance.pick(canvas.tasks).task : undefined;
    const isRetried = failing !== undefined && chance.happens(0.6);
    return new CanvasCase(uuidBy(chance), canvas, {
      failing,
      isRetried,
      isCancelled,
      isPromoted: chance.happens(promotions),
    });
  }

  #send(sent: CanvasCase): void {
    const { broker, timeline, swarm } = this.#world;
    if (!broker.isUp || broker.refused !== undefined) {
      timeline.in(againMs, this.#actor, `sends ${sent.name} again`, () => this.#send(sent));
      return;
    }
    const { id, canvas, fate } = sent;
    // Half of those with given ids come from arpeggio_celery.
    const asCelery = canvas.tasks[0]?.id !== undefined && this.#chance.happens(0.5);
    const texts = {
      argsText: `[${canvas.text}]` as JsonText,
      kwargsText: JSON.stringify(asCelery ? { as_celery: true } : {}) as JsonText,
    };
    const message = encodeTaskMessage({ id, task: 'arpeggio.run', queue: canvasQueue, deliveryTag: id, ...texts });
    broker.change(({ canvases }) => canvases.push(message));
    sent.sentAtMs = timeline.nowMs;
    timeline.tell('client', () => `${sent.name} ${JSON.stringify(fate)}: ${canvas.text}`);
    const soonMs = (): number => this.#chance.next() * (swarm.taskMs * 6 + 1_500);
    if (fate.isCancelled) this.#askLater(sent, 'Cancel', soonMs());
    if (fate.isPromoted) this.#askLater(sent, 'Workflow', soonMs());
    if (fate.isRetried) this.#askLater(sent, 'Retry', soonMs());
  }

  #askLater(sent: CanvasCase, request: ObjectlessRequest, afterMs: number): void {
    this.#world.timeline.in(afterMs, this.#actor, `asks ${request} of ${sent.name}`, () => {
      void this.#ask(sent, request).then((isAccepted) => {
        if (isAccepted) sent.asked.add(request);
        else if (!this.judge.isGivenUp(sent)) this.#askLater(sent, request, againMs);
      });
    });
  }

  /** The run in Redis counts first, as for the dashboard. Only a failed run is retried. */
  async #ask({ name }: CanvasCase, request: ObjectlessRequest): Promise<boolean> {
    const { home, api, apiServer } = this.#world;
    if (!home.isUp || home.refused !== undefined || !apiServer.isUp) return false;
    const mayAsk = ({ status }: Workflow): boolean => request !== 'Retry' || status?.state === 'Failed';
    const inRedis = await home.data.objectless.read(name);
    if (inRedis !== undefined) return mayAsk(inRedis) && home.change(({ objectless }) => objectless.ask(name, request));
    const path = objectPath(resources.workflows, { namespace, name });
    const found = api.handle({ method: 'GET', path });
    if (found.status !== 200 || !mayAsk(JSON.parse(found.body) as Workflow)) return false;
    const body = JSON.stringify({ spec: changes[request] });
    return api.handle({ method: 'PATCH', path, body, contentType: 'application/merge-patch+json' }).status === 200;
  }
}
