import { expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { addObject, type ObjectChange, setField } from '../../model/applications/remedy.ts'
import { aWorkload, SECRETS } from '../../model/fixtures.ts'
import { patchesOf, patchKey, shownPatchOf, type WorkloadFix } from './patches.ts'

const WEB = aWorkload({ spec: 'replicas: 1' })
const CONTAINER = ['spec', 'template', 'spec', 'containers', 0]
const fix = (name: string, summary: string, ...changes: ObjectChange[]): WorkloadFix => ({
  object: name,
  name,
  fix: { summary, changes },
})
const replicas = (count: number) => fix('web', 'scale', setField(WEB, ['spec', 'replicas'], count))
const HOOK = fix('web', 'sleep', setField(WEB, [...CONTAINER, 'lifecycle', 'preStop', 'sleep', 'seconds'], 5))
const BUDGET = fix(
  'api',
  'protect',
  addObject({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'api' } }, WEB),
)

test('each workload gets one patch, with each change once', () => {
  const [web, api] = patchesOf([replicas(2), BUDGET, HOOK, replicas(2)]).map((one) => shownPatchOf(one, SECRETS))
  expect(web!.summary).toBe('scale and sleep')
  expect(web!.compact).toEqual([
    'apiVersion: apps/v1',
    'kind: Deployment',
    'metadata: {name: web}',
    'spec:',
    '  template:',
    '    spec:',
    '      containers:',
    '        - name: main',
    '          lifecycle: {preStop: {sleep: {seconds: 5}}}',
    '  replicas: 2',
  ])
  expect(web!.patches[0]!.lines).toEqual(expect.arrayContaining(['-  replicas: 1', '+  replicas: 2']))
  expect(api!.compact).toEqual([
    '# A new object',
    'apiVersion: policy/v1',
    'kind: PodDisruptionBudget',
    'metadata: {name: api}',
  ])
})

test('the YAML has a document for each object, null for a replaced key, and all items of a list without names', () => {
  const web = aWorkload({ spec: 'strategy: {rollingUpdate: {maxSurge: 1}}' })
  const tolerations = [{ key: 'a' }, { key: 'on' }]
  const changes = [
    setField(web, ['spec', 'strategy'], { type: 'Recreate' }),
    setField(web, ['spec', 'template', 'spec', 'tolerations'], tolerations),
  ]
  const { compact } = shownPatchOf(fix('web', 'edit', ...changes, ...BUDGET.fix.changes), SECRETS)
  expect(parseAllDocuments(compact.join('\n'), { version: '1.1' }).map((one) => one.toJS())).toMatchObject([
    { spec: { strategy: { type: 'Recreate', rollingUpdate: null }, template: { spec: { tolerations } } } },
    { kind: 'PodDisruptionBudget' },
  ])
})

test('the key of a patch depends on its values, and not on their order or on other workloads', () => {
  const key = patchKey(HOOK, [HOOK, replicas(2)])
  expect(patchKey(HOOK, [replicas(2), BUDGET, HOOK])).toBe(key)
  expect(patchKey(HOOK, [HOOK, replicas(3)])).not.toBe(key)
})

test.each([
  [{ exec: { command: ['ping', 'hunter2'] } }, 'hunter2'],
  [{ httpGet: { port: 80, httpHeaders: [{ name: 'Authorization', value: 'Bearer a8f3k2j9d0s7' }] } }, 'a8f3k2j9d0s7'],
])('a copied probe shows no secret: %j', (probe, secret) => {
  const shown = shownPatchOf(fix('web', 'probe', setField(WEB, [...CONTAINER, 'readinessProbe'], probe)), SECRETS)
  expect(shown.compact.join()).toContain('readinessProbe')
  expect(JSON.stringify(shown)).not.toContain(secret)
})
