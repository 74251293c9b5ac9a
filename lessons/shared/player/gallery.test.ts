/**
 * The markup of the player for a run with a missed deadline, crowded labels and a cure, and for its repair. `player.test.ts` states the
 * rules. This notices any other change. After an intended one, look at the result, and update the files with vitest's `--update`.
 */
import { h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { faultAt, runWith, track, words } from './fixtures.ts'
import { Player } from './player.ts'

const times = [0, 2000, 20_000, 20_000, 50_000, 50_200, 300_000, 600_000]
const threshold = { type: 'at least', value: 2, text: '2' }
const ready = (type, number) => ({
  type,
  values: [{ label: words('ready Pods'), text: `${number}`, number, threshold }],
})
const answers = (type, text) => ({
  type,
  values: [
    { label: words('db answers'), text: 'true' },
    { label: words('web answers'), text },
  ],
})
const property = (title, verdict, states, more = {}) => ({
  ...track(title, states),
  title: words(title),
  says: title,
  verdict,
  ...more,
})
const step = (at, text) => ({ type: 'step', at, label: words(text) })
const moment = (type, frame) => ({ type, frame, sentence: words(`The ${type} of \`web\`.`), subjects: [] })
const DIFF = [
  '--- a/web.yaml',
  '+++ b/web.yaml',
  '@@ -1 +1 @@',
  '-replicas: 1',
  '+replicas: 2',
  '@@ -9 +9 @@',
  ' ports:',
]

const BROKEN = runWith(
  { times, violationFrame: 4 },
  {
    properties: [
      property(
        'recovers',
        'broken',
        {
          0: ready('holds', 3),
          3: ready('waiting', 1),
          4: ready('broken', 0),
          5: ready('holds', 2),
          6: ready('broken', 1),
        },
        { deadline: 30_000 },
      ),
      property('answers', 'held', { 0: answers('holds', 'true'), 6: answers('broken', 'false') }, { isWatch: true }),
      property('cleans up', 'not reached', {}, { reason: words('No Job ran.') }),
    ],
    markers: [
      step(0, 'kubectl set image deployment/storefront storefront=storefront:2.0'),
      step(2000, 'kubectl rollout status'),
      faultAt(20_000, 'NodeCrash', 'node-1', { planIndex: 0 }),
      faultAt(20_000, 'NodeDrain', 'node-1', { effect: 'missed' }),
      step(20_000, 'wait'),
      step(600_000, 'kubectl rollout undo deployment/storefront --to-revision=1'),
    ],
    moments: [moment('start', 0), moment('step', 1), moment('fault', 3), moment('violation', 4)],
    cause: words('One replica.'),
    cure: { sentence: words('Add a replica.'), diff: DIFF, isTried: true },
  },
)

const REPAIRED = runWith(
  { times: [0, 20_000, 25_000, 90_000] },
  {
    properties: [
      property(
        'recovers',
        'held',
        { 0: ready('holds', 4), 1: ready('waiting', 1), 2: ready('holds', 4) },
        { deadline: 30_000 },
      ),
    ],
    moments: [moment('start', 0), moment('end', 3)],
  },
)

test.each([
  ['broken', { run: BROKEN, origin: { run: 3, faultsBeforeShrinking: 2, faults: 2 } }],
  ['repaired', { run: REPAIRED, before: BROKEN, preface: 'With your change:', note: 'Seed 1' }],
])('the player of the %s run is unchanged', async (name, props) => {
  const markup = renderToString(h(Player, { language: 'en', ...props }))
  await expect(`${markup.replace(/(?=<(?:div|p|g|svg|path|text)\b)/g, '\n')}\n`).toMatchFileSnapshot(
    `testdata/${name}.txt`,
  )
})
