import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { checkWith, object, pod, worldWith } from '../../fixtures.ts'
import { linkOfWhole, linksOfExpectation, linksOfObjects } from './links.ts'

const PODS = [pod('web'), pod('api'), pod('db')]
const EVERY_POD = 'web api db'
const SERVICES = [
  object('Service', 'web', { spec: { selector: { app: 'web' } } }),
  object('Service', 'shop/api', { spec: { selector: { app: 'api' } } }),
  object('Service', 'external', { spec: {} }),
]

const count = (app: string) => `pods.labelled('app=${app}').size()`
const BOTH = `${count('web')} > 0 && ${count('api')} > 0`

const expectationOf = (fields: object) => checkWith(`expect: [${JSON.stringify(fields)}]`).expect[0]
const linkedPods = (link) =>
  PODS.filter(link)
    .map(({ metadata }) => metadata.name)
    .join(' ')

test.each([
  ['true', ''],
  [`${count('web')} > 0`, 'web'],
  [`${count('web')} > ${count('db')}`, 'web db'],
  ["runningPods().labelled('app=api').size() > 0", 'api'],
  ["answers('web:80')", 'web'],
  ["answers('api.shop:80')", 'api'],
  ["answers('api.default:80')", EVERY_POD],
  ["answers('external:80')", EVERY_POD],
  ["answers('http://web/')", EVERY_POD],
  ["answers('web' + ':80')", EVERY_POD],
  ["reaches('app=web', 'web:80')", EVERY_POD],
  ['pods.size() > 0', EVERY_POD],
  ["pods.filter(p, true).labelled('app=web').size() > 0", EVERY_POD],
  ["deployments.labelled('app=web').size() > 0", EVERY_POD],
  ["objects('pods').labelled('app=web').size() > 0", EVERY_POD],
  ["pods.labelled('app in (').size() > 0", EVERY_POD],
  [`${count('web')} > nodes.size()`, EVERY_POD],
  [{ kind: 'Pod', metadata: { name: 'web' } }, EVERY_POD],
])('the condition %j reads the Pods "%s"', (always, expected) => {
  expect(linkedPods(linkOfWhole(expectationOf({ always }), SERVICES))).toBe(expected)
})

test.each([
  [{ always: BOTH }, ['web', 'api']],
  [{ eventually: BOTH }, ['web', 'api']],
  [{ eventually: BOTH, after: 'deployed' }, ['web api']],
  [{ never: BOTH }, ['web api']],
  [{ sometimes: BOTH }, ['web api']],
  [{ always: BOTH.replace('&&', '||') }, ['web api']],
  // biome-ignore lint/suspicious/noThenProperty: it is a field of the file format
  [{ when: `${count('web')} > 0`, then: `${count('db')} > 0` }, ['web db']],
  [{ always: "ready && rolledOut() && rolledOut('deployment/web')" }, []],
  [{ always: 'rolledOut(deployments)' }, [EVERY_POD]],
  [{ always: "answers('external:80')" }, [EVERY_POD]],
  [{ never: 'ready' }, [EVERY_POD]],
  [{ converges: true }, [EVERY_POD]],
])('the terms of %j connect the Pods %j', (fields, expected) => {
  expect(linksOfExpectation(expectationOf(fields), SERVICES).map(linkedPods)).toEqual(expected)
})

test('Services, budgets and spread constraints connect the Pods that they select', () => {
  const selector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['web', 'db'] }] }
  const world = worldWith(SERVICES[0], object('PodDisruptionBudget', 'a', { spec: { selector } }))
  const spread = pod('web', { topologySpreadConstraints: [{ labelSelector: { matchLabels: { app: 'api' } } }] })
  expect(linksOfObjects(world, [spread]).map(linkedPods).filter(Boolean)).toEqual(['web', 'web db', 'api'])
})
