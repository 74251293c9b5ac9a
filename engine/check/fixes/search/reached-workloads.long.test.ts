import { expect, test } from 'vitest'
import { deployment, service } from '../../../../tests/helpers/check-fixtures.ts'
import { searchIn } from '../../../../tests/helpers/fix-search.ts'
import { autoscaler, targetOf, workload } from '../remedies/fixtures.ts'
import { objectionOf } from './reached-workloads.ts'

const PROBED = 'ports: [{containerPort: 80}], readinessProbe: {tcpSocket: {port: 80}},'
const GRACEFUL = `${PROBED} lifecycle: {preStop: {sleep: {seconds: 5}}},`
const patching = (path, value) =>
  `patches: [{target: {kind: Deployment}, patch: '- {op: add, path: ${path}, value: ${value}}'}]`
const withUrl = (url) => patching('/spec/template/spec/containers/0/env', `[{name: DB, value: "${url}"}]`)
const SQLITE = withUrl('sqlite:////data/app.db')

const repository = (other, shape = { replicas: 1, container: GRACEFUL }, folder = 'apps/us') => ({
  '.git/HEAD': '',
  'apps/base/kustomization.yaml': 'resources: [app.yaml]\n',
  'apps/base/app.yaml': `${deployment(shape)}---\n${service()}`,
  'apps/eu/kustomization.yaml': 'resources: [../base]\n',
  [`${folder}/kustomization.yaml`]: `resources: [../../apps/base]\n${other}\n`,
})

const IN_BASE = ['apps/base/app.yaml']
const IN_OVERLAY = ['apps/eu/kustomization.yaml']

test.each([
  ['an embedded database', SQLITE, 'apps/us'],
  ['the Recreate strategy', patching('/spec/strategy', '{type: Recreate}'), 'apps/us'],
  ['an embedded database, outside the checked paths', SQLITE, 'more/us'],
])('an overlay with %s gets no second replica through its base', async (_title, other, folder) => {
  const { paths, fix, secondReplicas } = await searchIn(
    'apps',
    repository(other, undefined, folder),
    '--scenarios=drain',
  )
  expect(paths).toEqual(IN_OVERLAY)
  expect(fix.caveats).toContainEqual(
    expect.stringContaining(`also changes ${folder}, where Deployment default/web stays`),
  )
  expect(secondReplicas).toEqual(['Deployment default/web in apps/eu'])
})

test('the base is edited if every overlay may have two replicas, and the fix names the others', async () => {
  const files = repository(withUrl('postgres://db/app'), undefined, 'more/us')
  const { paths, fix, secondReplicas } = await searchIn('apps', files, '--scenarios=drain')
  expect(paths).toEqual(IN_BASE)
  expect(fix.caveats).toContain('The patch also gives a second replica to Deployment default/web in more/us.')
  expect(secondReplicas).toEqual(['Deployment default/web in apps/eu', 'Deployment default/web in more/us'])
})

test('an overlay that sets its own replicas is not reached', async () => {
  const files = repository(`${SQLITE}\nreplicas: [{name: web, count: 1}]`, undefined, 'more/us')
  expect((await searchIn('apps', files, '--scenarios=drain')).paths).toEqual(IN_BASE)
})

test('an overlay that must keep one replica may still get a preStop sleep through its base', async () => {
  const withoutElection = patching('/spec/template/spec/containers/0/args', '[--leader-elect=false]')
  const files = repository(withoutElection, { replicas: 1, container: PROBED }, 'more/us')
  expect(await searchIn('apps', files, '--scenarios=rollout')).toMatchObject({ paths: IN_BASE, secondReplicas: [] })
})

test('a base that is checked alone is not edited if that harms an overlay', async () => {
  const { paths, fix } = await searchIn('apps/base', repository(SQLITE), '--scenarios=drain')
  expect(paths).toEqual([])
  expect(fix.unfixed[0].reason).toContain('embedded database')
})

const objectionTo = (type, before, after, settings = {}) =>
  objectionOf(
    { source: { name: 'us' }, before: targetOf(before, { settings }), after: targetOf(after, { settings }) },
    { type },
  ) ?? 'none'
const running = (replicas) => workload({ spec: { replicas } })

test.each([
  [{ images: [{ match: '*', mustBeSingle: true }] }, 'must be a single instance'],
  [{ images: [{ match: 'another', mustBeSingle: true }] }, 'none'],
  [{ whyNotProduction: () => 'it is for staging' }, 'none'],
])('the objection to the second replica of a Check in an overlay with %j', (settings, expected) => {
  expect(objectionTo('check', [running(1)], [running(2)], settings)).toContain(expected)
})

test.each([
  ['without an autoscaler', 3, [], 'would go from 3 replicas to 1'],
  ['with an autoscaler', 3, [autoscaler({ minReplicas: 2 })], 'would go from 3 replicas to 1'],
  ['with one replica', 1, [], 'none'],
  ['that is scaled to zero', 0, [], 'would go from 0 replicas to 1'],
])('the objection to removing spec.replicas from the base of an overlay %s', (_title, replicas, others, expected) => {
  expect(objectionTo('application', [running(replicas), ...others], [workload(), ...others])).toContain(expected)
})

test('a single instance may get the strategy Recreate that a Check needs, but no second replica', () => {
  const settings = { images: [{ match: '*', mustBeSingle: true }] }
  const objectionToOwn = (spec) => {
    const [before, after] = [{ replicas: 1 }, spec].map((one) => targetOf([workload({ spec: one })], { settings }))
    const reached = { source: { name: 'app' }, before, after }
    return objectionOf(reached, { type: 'check' }, [reached])
  }
  expect(objectionToOwn({ replicas: 1, strategy: { type: 'Recreate' } })).toBeUndefined()
  expect(objectionToOwn({ replicas: 2 })).toContain('single instance')
})
