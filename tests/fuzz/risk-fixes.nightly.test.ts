/** The two promises of `kubefold risks --fix`, on generated applications. CI tries only some experiments, and `node scripts/fuzz.ts` tries all. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { stringify } from 'yaml'
import type { RiskReport } from '../../engine/check/model/risks/risk-report.ts'
import { simultaneousDrains } from '../../engine/check/risks/operations/drains.ts'
import { rollouts } from '../../engine/check/risks/operations/rollouts.ts'
import { fixRisksIn } from '../risks/fix-fixtures.ts'
import { budget, deployment, SERVER, service } from '../risks/operations-fixtures.ts'
import { runParameters } from './fuzz.ts'

const OPTIONS = process.env.FUZZ_RUNS ? {} : { families: [rollouts, simultaneousDrains] }

const probes = fc.constantFrom(undefined, SERVER.readinessProbe, { tcpSocket: { port: 8080 } })

const workloads = fc.record({
  replicas: fc.integer({ min: 1, max: 3 }),
  readinessProbe: probes,
  livenessProbe: probes,
  lifecycle: fc.constantFrom(undefined, SERVER.lifecycle),
  pod: fc.constantFrom({ topologySpreadConstraints: undefined }, {}, { terminationGracePeriodSeconds: 1 }),
  strategy: fc.constantFrom(undefined, { type: 'Recreate' }, { rollingUpdate: { maxUnavailable: '100%' } }),
  protection: fc.constantFrom(undefined, { maxUnavailable: 1 }, { maxUnavailable: 0 }, { minAvailable: 1 }),
})

/** Each workload calls the next one. */
const applications = fc.array(workloads, { minLength: 1, maxLength: 2 }).map((all) =>
  all
    .flatMap(({ replicas, pod, strategy, protection, ...settings }, index) => {
      const name = ['web', 'api'][index]!
      const env = index + 1 < all.length ? [{ name: 'API_URL', value: 'http://api' }] : undefined
      const container = { ports: SERVER.ports, env, ...settings }
      return [
        deployment(name, { replicas, container, pod, spec: { strategy } }),
        service(name),
        ...(protection ? [budget(name, protection)] : []),
      ]
    })
    .map((object) => stringify(object, { aliasDuplicateObjects: false }))
    .join('---\n'),
)

const certainRisksOf = ({ risks }: RiskReport): readonly string[] =>
  risks.flatMap(({ type, condition, instances }) =>
    condition ? [] : instances.map(({ object }) => `${type} ${object}`),
  )

test('a fix adds no risk, and a second one changes nothing', { timeout: 0 }, async () => {
  const parameters = runParameters(0.001)
  let edited = 0
  await fc.assert(
    fc.asyncProperty(applications, async (text) => {
      const first = await fixRisksIn({ 'app.yaml': text }, OPTIONS)
      if (first.edits.length === 0) return
      edited++
      const second = await fixRisksIn(first.files, OPTIONS)
      expect(certainRisksOf(first.report)).toEqual(expect.arrayContaining([...certainRisksOf(second.report)]))
      expect(second.edits).toEqual([])
    }),
    { ...parameters, numRuns: Math.max(3, parameters.numRuns) },
  )
  expect(edited).toBeGreaterThan(0)
})
