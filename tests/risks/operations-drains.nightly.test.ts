import { beforeAll, expect, test } from 'vitest'
import { drains } from '../../engine/check/risks/operations/drains.ts'
import type { FoundRisks } from '../../engine/check/risks/search-risks.ts'
import { expectSavedCheckToProve, risksIn } from './fixtures.ts'
import { budget, deployment, filesOf, fixesOfType, object, riskOfType, SERVER, service } from './operations-fixtures.ts'

const jobWithLabel = (app: string): object => ({
  template: {
    metadata: { labels: { app } },
    spec: { restartPolicy: 'Never', containers: [{ name: 'job', image: 'ghcr.io/acme/job:1' }] },
  },
})

const FILES = filesOf(
  deployment('web'),
  budget('web'),
  object('batch/v1', 'CronJob', 'report', {
    spec: { schedule: '0 3 1 6 *', jobTemplate: { spec: jobWithLabel('web') } },
  }),
  deployment('api'),
  budget('api', { minAvailable: 2 }),
  deployment('twice'),
  budget('twice'),
  budget('again', undefined, 'twice'),
  deployment('fine'),
  budget('fine', { minAvailable: 1 }),
  object('batch/v1', 'Job', 'migrate', { spec: jobWithLabel('fine') }),
  deployment('loose', { pod: { topologySpreadConstraints: undefined } }),
)

let found: FoundRisks
beforeAll(async () => {
  found = await risksIn(FILES, { showsAll: true })
})

test('a budget that also selects the Pods of a Job blocks a drain, unless it is a number of Pods to keep', async () => {
  expect(fixesOfType(found, 'budget-selects-job')).toEqual({
    web: 'exclude the Pods of Jobs from PodDisruptionBudget "web"',
  })
  await expectSavedCheckToProve(FILES, found, riskOfType(found, 'budget-selects-job')!)
})

test('a Job under a budget is found even if its Pod is on the drained node', async () => {
  const onNode = { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } }
  const { template } = jobWithLabel('web') as { template: { spec: object } }
  const job = { template: { ...template, spec: { ...template.spec, ...onNode } } }
  const files = filesOf(
    deployment('web', { pod: onNode }),
    budget('web'),
    object('batch/v1', 'Job', 'migrate', { spec: job }),
  )
  expect(riskOfType(await risksIn(files, { showsAll: true }), 'budget-selects-job')).toBeDefined()
})

test('a budget that keeps every replica blocks a drain', () => {
  expect(fixesOfType(found, 'budget-blocks-drain')).toEqual({
    api: 'set maxUnavailable: 1 in PodDisruptionBudget "api"',
  })
})

const blockedWeb = (replicas: number): Record<string, string> =>
  filesOf(
    deployment('web', { replicas, container: { ...SERVER, lifecycle: undefined } }),
    service('web'),
    budget('web', { minAvailable: replicas }),
  )

test('the fix of a blocked drain passes although the evicted Pod lacks a preStop hook', async () => {
  expect(fixesOfType(await risksIn(blockedWeb(2), { families: [drains] }), 'budget-blocks-drain')).toEqual({
    web: 'set maxUnavailable: 1 in PodDisruptionBudget "web"',
  })
})

test('it does not pass if the drain then takes the only replica down', async () => {
  const single = await risksIn(blockedWeb(1), { families: [drains], skippedRemedies: ['replicas'] })
  expect(fixesOfType(single, 'budget-blocks-drain')).toEqual({ web: undefined })
})

test('overlapping budgets block a drain, and get a suggestion', () => {
  expect(fixesOfType(found, 'overlapping-budgets')).toEqual({ twice: undefined })
  expect(riskOfType(found, 'overlapping-budgets')!.suggestion).toContain('only one PodDisruptionBudget')
})

test('only replicas that nothing keeps apart may fail with one node', () => {
  expect(fixesOfType(found, 'replicas-on-one-node')).toEqual({ loose: 'prefer different nodes for its replicas' })
  expect(riskOfType(found, 'replicas-on-one-node')!.condition).toBeUndefined()
})
