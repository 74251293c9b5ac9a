/** Laws of the language of Checks, on generated specs and runs. CI tries a seeded sample. `node scripts/fuzz.ts laws --runs 20000` tries 2,000 cases for each. */

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { runOnce } from '../../../engine/check/checks/run/run.ts'
import { verify } from '../../../engine/index.ts'
import { clusterFrom } from '../../../engine/library/cluster.ts'
import { runParameters } from '../fuzz.ts'
import {
  applications,
  causeOf,
  checkOf,
  conditions,
  deadlines,
  expectations,
  initialOf,
  operators,
  situations,
  verdictOf,
  WORKLOAD,
  when,
} from './cases.ts'
import { meaningOf, record } from './meaning.ts'

/** `property` returns a verdict. A law whose cases all had the same one would have tested little. */
function law(title, cases, property, verdicts = ['held', 'broken']) {
  test(title, { timeout: 0 }, () => {
    const seen = new Set()
    fc.assert(
      fc.property(cases, (one) => void seen.add(property(one))),
      runParameters(0.1),
    )
    expect([...seen]).toEqual(expect.arrayContaining(verdicts))
  })
}

function agreed([first, ...others]) {
  for (const other of others) expect(other).toBe(first)
  return first
}

const DURATION = 400_000

law(
  'the monitors agree with the meaning of the operators',
  fc.tuple(situations, expectations),
  ([{ application, steps, start }, written]) => {
    const initial = initialOf(application)
    const check = checkOf({ steps, duration: `${DURATION}ms`, expect: [{ ...written, ...start }] })
    const { violation, monitors, world } = runOnce(check, initial, [])
    const runs = Array.from({ length: steps.length + 1 }, (_, count) =>
      record(initial, steps.slice(0, count), DURATION),
    )
    const { marks, end } = runs.at(-1)
    const [expectation] = check.expect
    const from = marks[steps.findIndex(({ name }) => name === start.after)]?.after ?? ('for' in expectation ? end : 0)
    const unviolated = monitors[0].isReached ? 'held' : 'not reached'
    return agreed([
      meaningOf(runs, from, expectation, Math.max(world.now, initial.world.now + DURATION)),
      violation ? 'broken' : unviolated,
    ])
  },
)

const bans = fc.constantFrom(
  "reaches('app!=web', 'web:80')",
  "can('serviceaccount:default/default', 'get', 'secrets')",
  "pods.exists(p, p.spec.containers.exists(c, c.image == 'ngnix'))",
  'pods.exists(p, p.status.containerStatuses[0].restartCount > 0)',
  "pods.labelled('app=wbe').size() > 0",
)

law('never: c equals always: !c', fc.tuple(situations, fc.oneof(conditions, bans)), ([situation, condition]) =>
  agreed([{ never: condition }, { always: `!(${condition})` }].map((one) => verdictOf(situation, one))),
)

const FIELDS = [
  ["o.status.phase == 'Pending'", { status: { phase: 'Pending' } }],
  ["o.status.phase == 'Running'", { status: { phase: 'Running' } }],
  [
    "o.spec.containers.exists(c, c.name == 'main' && c.image == 'ngnix')",
    { spec: { containers: [{ name: 'main', image: 'ngnix' }] } },
  ],
  [
    "o.spec.containers.exists(c, c.name == 'mian' && c.image == 'ngnix')",
    { spec: { containers: [{ name: 'mian', image: 'ngnix' }] } },
  ],
]
const IDENTITIES = [
  ...['web', 'wbe', 'debug'].map((app) => [`o.metadata.labels.app == '${app}'`, { metadata: { labels: { app } } }]),
  ...['web-0', 'wbe-0'].map((name) => [`'${name}' == o.metadata.name`, { metadata: { name } }]),
]

const questions = fc.oneof(
  fc.constantFrom(...FIELDS, ...IDENTITIES).map((part) => ({ kind: 'Pod', parts: [part] })),
  fc.tuple(fc.constantFrom(...IDENTITIES), fc.constantFrom(...FIELDS)).map((parts) => ({ kind: 'Pod', parts })),
  fc
    .constantFrom(...IDENTITIES, ['o.spec.replicas == 3', { spec: { replicas: 3 } }])
    .filter(([text]) => !text.includes('labels'))
    .map((part) => ({ kind: 'StatefulSet', parts: [part] })),
)

function spellingsOf({ kind, parts }) {
  const list = `${kind.toLowerCase()}s`
  const body = parts.map(([text]) => text).join(' && ')
  const partial = Object.assign({ kind }, ...parts.map(([, fields]) => fields))
  return [`${list}.exists(o, ${body})`, `${list}.filter(o, ${body}).size() > 0`, `!${list}.all(o, !(${body}))`, partial]
}

law(
  'exists, filter, all and a partial object agree',
  fc.tuple(situations, operators, questions),
  ([situation, operator, question]) =>
    agreed(spellingsOf(question).map((condition) => verdictOf(situation, operator(condition)))),
  ['held', 'broken', 'not reached'],
)

function sameCause(situation, spellings) {
  const [type] = agreed(spellings.map((expectation) => causeOf(situation, expectation))).split(' ')
  return ['held', 'unknown'].includes(type) ? type : 'explained'
}

law(
  'exists, filter, all and a partial object give the same cause',
  fc.tuple(situations, operators, questions),
  ([situation, operator, question]) =>
    sameCause(
      situation,
      [...spellingsOf(question), spellingsOf({ ...question, parts: question.parts.toReversed() })[0]].map(operator),
    ),
  ['explained'],
)

const WEB = "pods.labelled('app=web')"

const atLeastReady = (count) => [
  `${WEB}.ready().size() >= ${count}`,
  `${count - 1} < size(pods.ready().labelled('app=web'))`,
  `!(pods.filter(p, ready(p) && p.metadata.labels['app'] == 'web').size() < ${count})`,
  ...(count === 1 ? [`${WEB}.exists(p, ready(p))`, `!${WEB}.all(p, !ready(p))`] : []),
]

law(
  'all ways to count ready Pods give the same cause',
  fc.tuple(situations, operators, fc.integer({ min: 1, max: 3 })),
  ([situation, operator, count]) => sameCause(situation, atLeastReady(count).map(operator)),
  ['explained'],
)

law(
  'negation and the order of operands do not change the cause',
  fc.tuple(situations, conditions, conditions, fc.constantFrom(['&&', '||'], ['||', '&&'])),
  ([situation, one, other, [operator, dual]]) =>
    sameCause(situation, [
      { always: `(${one}) ${operator} (${other})` },
      { always: `(${other}) ${operator} (${one})` },
      { never: `!(${one}) ${dual} (${other}) == false` },
    ]),
  ['explained'],
)

function verdictOfLibrary({ application, steps, start }, expectation) {
  try {
    const { exercised } = verify(clusterFrom(initialOf(application).world), {
      plan: steps,
      expect: [{ ...expectation, ...start }],
    })
    return exercised.length > 0 ? 'held' : 'inconclusive'
  } catch (error) {
    expect(error.message).toMatch(/is broken/)
    return 'broken'
  }
}

law('a Check and the library agree', fc.tuple(situations, expectations), ([situation, expectation]) =>
  agreed([
    verdictOf(situation, expectation).replace(/not reached|undecided/, 'inconclusive'),
    verdictOfLibrary(situation, expectation),
  ]),
)

const renamed = (value) =>
  JSON.parse(JSON.stringify(value).replaceAll('web', 'checkout').replaceAll('step-', 'part-').replace(/\bp\b/g, 'item'))

law('renaming everything changes nothing', fc.tuple(situations, expectations), ([situation, expectation]) =>
  agreed([verdictOf(situation, expectation), verdictOf(renamed(situation), renamed(expectation), 'checkout')]),
)

const patchTemplate = (spec) => `kubectl patch ${WORKLOAD} -p '${JSON.stringify({ spec: { template: { spec } } })}'`
const SERVING = ["answers('web:80')", "answers('http://web/')", "reaches('app=web', 'web:80')"]
const UPDATED = ['ready', 'rolledOut()', 'pods.size() > 0 && pods.all(p, ready(p))']
const RUNNING = [
  ...SERVING,
  'ready',
  "pods.labelled('app=web').ready().size() >= 1",
  { kind: 'Pod', status: { phase: 'Running' } },
]

/** Each command, with the claims that it makes false for good. A failed rolling update leaves old Pods that still serve. */
const BREAKAGES = [
  [`kubectl set image ${WORKLOAD} main=ngnix`, UPDATED],
  [patchTemplate({ nodeSelector: { disk: 'none' } }), UPDATED],
  [
    patchTemplate({ containers: [{ name: 'main', image: 'busybox', command: ['sh', '-c', 'sleep 2; exit 1'] }] }),
    UPDATED,
  ],
  [`kubectl scale ${WORKLOAD} --replicas=0`, RUNNING],
  [`kubectl delete ${WORKLOAD} --wait=false`, RUNNING],
  ['kubectl create quota none --hard=pods=0; kubectl delete pods --all --wait=false', RUNNING],
  ['kubectl taint nodes --all gone=yes:NoExecute', RUNNING],
  ['kubectl set selector service web app=other', [...SERVING, 'ready']],
]

const breakages = fc.constantFrom(...BREAKAGES.flatMap(([run, claims]) => claims.map((claim) => ({ run, claim }))))
const bystanders = fc.array(
  fc.constantFrom('0s', '10s').map((after) => ({ after, run: 'kubectl get nodes' })),
  { maxLength: 1 },
)
const recoveries = fc.constantFrom('eventually', 'at the end', 'stable', 'sometimes', 'when', 'wait', 'forEach')

law(
  'after a step that breaks the application for good, no claim that it recovers holds',
  fc.tuple(applications, breakages, recoveries, deadlines, bystanders, bystanders),
  ([application, { run, claim }, form, within, earlier, later]) => {
    const after = 'break'
    const expectation = {
      eventually: { eventually: claim, after, within },
      'at the end': { eventually: claim, within },
      stable: { stable: claim, after, within, for: '1s' },
      sometimes: { sometimes: claim, after },
      when: { ...when('true', claim, within), after },
      forEach: { ...(typeof claim === 'string' && { forEach: 'node' }), eventually: claim, after, within },
    }[form]
    const steps = [...earlier, { name: after, run }, ...later, ...(form === 'wait' ? [{ wait: claim, within }] : [])]
    const verdict = verdictOf({ application, steps }, expectation)
    expect(verdict).not.toBe('held')
    return verdict
  },
  ['broken'],
)
