import { expect, test } from 'vitest'
import { runningWorkloadsOf } from '../../engine/check/risks/experiment/dependents.ts'
import { hangs } from '../../engine/check/risks/operations/stalls.ts'
import { nodeOfPodWord } from '../../engine/check/risks/operations/steps.ts'
import { podsWhere } from '../../engine/check/risks/state/words.ts'
import { risksIn } from './fixtures.ts'
import { appOf, workload } from './state-fixtures.ts'

const container = { ports: [{ containerPort: 80 }], livenessProbe: { httpGet: { port: 80 } } }
const web = (namespace, name) => ({ ...workload('Deployment', 'web', { container }), metadata: { namespace, name } })
const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'other' } }
const files = appOf(namespace, web('default', 'web'), web('default', 'web-canary'), web('other', 'web'))

async function hangWith(changesOf) {
  const family = (subject) => hangs(subject).map((one) => ({ ...one, ...changesOf(one, subject) }))
  const { report } = await risksIn(files, { families: [family], skipsFixTrials: true, showsAll: true })
  const hung = report.risks.filter(({ type }) => type === 'hang-not-restarted').flatMap(({ instances }) => instances)
  return { hung: hung.map(({ object }) => object).sort(), result: report.experiments[0] }
}

test('a fault and its watch concern only their own workload', async () => {
  const { hung } = await hangWith(({ steps }) => ({
    steps: steps.filter(({ owner }) => owner !== 'Deployment default/web'),
  }))
  expect(hung).toEqual(['Deployment default/web'])
})

test('a watch reports nothing if its fault has missed', async () => {
  const { hung, result } = await hangWith(({ steps }) => ({
    steps: steps.map((step) => ({ ...step, owner: 'Job a/web' })),
  }))
  expect(hung).toEqual([])
  expect(result).toMatchObject({
    verdict: 'undecided',
    reason: expect.stringContaining('selects no Pod of "Job a/web"'),
  })
})

test('commands and conditions find the Pod of each workload', async () => {
  const { result } = await hangWith((_, subject) => ({
    watches: [],
    steps: runningWorkloadsOf(subject).flatMap((one) => [
      { run: `test ${nodeOfPodWord(one)} = ${one.pods[0].spec.nodeName}` },
      { wait: `${podsWhere(one)}.size() == 1` },
    ]),
  }))
  expect(result).toMatchObject({ verdict: 'survived' })
})
