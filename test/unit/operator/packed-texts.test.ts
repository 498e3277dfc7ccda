import { expect, test } from 'vitest';
import { packTexts, unpackTexts } from '#operator/small-runs/packed-texts.ts';

const [id, uid] = ['25a6cfcd-29fc-4802-a949-102a5b983698', '543affd9-38db-8a7e-8c13-2567bfd7902c'];
const name = `canvas-${id}`;
const annotations = { 'arpeggio.dev/celery-task-id': id, 'arpeggio.dev/celery-task-queue': 'workflows' };
const metadata = { name, namespace: 'shop', annotations, uid };
const head = JSON.stringify({ apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata });
const everyByte = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte)).toString('base64');
const state = JSON.stringify({ rev: 3, slots: '0'.repeat(64), kept: [[1, '"grüß $& \u001f 🎻"']] });

test.each([
  ['a packed canvas', { chain: [{ task: 'a', args: ['\u0000é', uid] }], celeryCanvas: everyByte }, ''],
  ['a reference to a canvas that is kept apart', { task: 'a', celeryCanvas: 'sha256:00 AAAA' }, `${everyByte} salt`],
  ['an argument that looks like the canvas', { celeryCanvas: 'AAAA', kwargs: { a: 1, celeryCanvas: 'AA=A' } }, ''],
  ['an empty canvas', { task: 'a', celeryCanvas: '' }, ''],
])('a record with %s is unpacked as it was', (_, spec, apart) => {
  const texts = { head, spec: JSON.stringify(spec), apart, state };
  const packed = packTexts({ name, uid, ...texts });
  expect(unpackTexts({ name, uid }, packed)).toEqual(texts);
  expect(packed.length).toBeLessThan(Object.values(texts).join('').length - head.length / 2);
});
