/**
 * The SVG of a few drawings that have every shape and every kind of path, on a phone and on a desktop. The other tests state rules, such as
 * that nothing overlaps. These notice any change of a size, a path or a class. After an intended change, look at the result with
 * `node scripts/figures/main.ts`, and then update the files with vitest's `--update`.
 */
import { h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { ClusterDrawing } from './drawing.ts'

const box = (id, kind, more = {}) => ({ id, kind, name: id, ...more })
const pod = (id, more = {}) => box(id, 'Pod', { status: 'Ready', ...more })
const actor = (id, look) =>
  box(id, 'scheduler', { status: 'chooses node-1 for web A', actor: { icon: 'M0 0', ...look } })
const link = (from, to, type, more = {}) => ({ id: `${from} → ${to}`, from, to, type, ...more })
const MENU = { actions: [{ id: 'crash', label: 'Crash' }] }
const WRAPPED = { text: 'The readiness probe has failed three times in a row, 就绪探针失败', wraps: true }

const REQUESTS = {
  rows: [
    [box('customer', 'Client', { caption: 'The' }), box('admin', 'Client'), box('ci', 'Client')],
    [box('Service web', 'Service', { status: 'no ready Pod at this moment', tone: 'bad' })],
    [
      box('node-1', 'Node', {
        caption: 'zone a',
        status: 'drained',
        ...MENU,
        boxes: [pod('web A', { colour: 7 }), undefined, pod('web…55dzf')],
      }),
      box('node-2', 'Node', {
        lines: [{ text: 'CPU', fill: 0.5 }],
        boxes: [pod('db-0', { fullName: 'shop/db-0', ...MENU })],
      }),
    ],
    [
      box('disk', 'Volume', { under: ['db-0'], lines: [{ text: 'orders', isData: true }] }),
      box('copy', 'Disk', { under: ['db-0'] }),
    ],
  ],
  links: [
    link('customer', 'admin', 'grant', { label: 'can get' }),
    link('ci', 'customer', 'reference'),
    link('Service web', 'web A', 'flowing', { label: '90%' }),
    link('Service web', 'db-0', 'idle', { label: '10%' }),
    link('customer', 'web…55dzf', 'blocked', { label: 'deny-all' }),
    link('ci', 'db-0', 'failing', { label: 'refused' }),
    link('db-0', 'Service web', 'open', MENU),
    link('web A', 'admin', 'broken'),
    link('web A', 'db-0', 'open'),
    link('db-0', 'disk', 'mount'),
    link('copy', undefined, 'broken'),
  ],
}

const ACTORS = {
  knowledge: [
    [box('Deployment web', 'Deployment', { isOutdated: true }), actor('Controller', { state: 'acting', number: 2 })],
    [actor('Scheduler', { state: 'waiting', timeLeft: 0.25 }), pod('record', { isRecord: true })],
  ],
  rows: [
    [
      box('node-1', 'Node', {
        grid: { rows: 2, columns: 1, lines: 2 },
        boxes: [pod('web A'), pod('web B')],
        resident: actor('kubelet', { state: 'acted' }),
      }),
      box('node-2', 'Node', {
        grid: { rows: 1, columns: 4, lines: 2, keepsWidth: true },
        boxes: [pod('web C', { status: 'Terminating', tone: 'gone' })],
      }),
    ],
  ],
  links: [
    link('Controller', 'Deployment web', 'act'),
    link('Controller', 'web C', 'act'),
    link('Scheduler', 'record', 'wait'),
    link('kubelet', 'web A', 'act'),
    link('kubelet', 'web B', 'wait'),
    link('kubelet', 'record', 'act'),
  ],
}

const PARTS = [
  { kind: 'Container', name: 'app', status: 'Running', mountsVolume: true },
  { kind: 'Volume', name: 'cache' },
]

const WORKLOADS = {
  rows: [
    [
      box('settings', 'ConfigMap', { caption: 'ConfigMap', lines: [WRAPPED], at: 0.2 }),
      box('widget', 'Widget', { isSelectable: true }),
    ],
    [
      box('row', 'Row', {
        boxes: [pod('left'), pod('right', { actions: [{ id: 'a', label: 'Delete', isImmediate: true }] })],
      }),
    ],
    [
      box('web', 'Deployment', { isRecord: true, isDense: true, boxes: [pod('a', { tone: 'bad' }), pod('b')] }),
      box('db', 'StatefulSet', { lines: [WRAPPED], boxes: [pod('db-0', { parts: PARTS })] }),
    ],
    [box('Waiting', 'Area', { boxes: [] })],
  ],
  links: [link('settings', 'db-0', 'reference'), link('widget', 'Waiting', 'reference')],
}

test.each(Object.entries({ requests: REQUESTS, actors: ACTORS, workloads: WORKLOADS }))(
  'the drawing of %s is unchanged',
  async (name, drawing) => {
    const svgs = [340, 720].map((expectedWidth) =>
      renderToString(h(ClusterDrawing, { drawing, label: name, language: 'en', expectedWidth })),
    )
    await expect(`${svgs.join('\n\n').replace(/(?=<(?:g|foreignObject|path|text)\b)/g, '\n')}\n`).toMatchFileSnapshot(
      `testdata/${name}.txt`,
    )
  },
)
