/** `kubefold risks` never calls survived what a scenario of `kubefold check` fails. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { OperationName } from '../../engine/check/model/risks/risk-operations.ts'
import { checkFiles } from '../helpers/check-files.ts'
import { risksIn } from './fixtures.ts'
import { budget, deployment, filesOf, object, SERVER, service } from './operations-fixtures.ts'

const OPERATION_OF_SCENARIO: Readonly<Record<string, OperationName>> = {
  rollout: 'rollout',
  drain: 'drain',
  'node-loss': 'node-loss',
  PodDeletion: 'restart',
  ContainerHang: 'stall',
}

const LIVENESS = { httpGet: { path: '/live', port: 8080 }, initialDelaySeconds: 30 }

const workloadNamed = (name: string): fc.Arbitrary<readonly object[]> =>
  fc
    .record({
      kind: fc.constantFrom('Deployment', 'Deployment', 'StatefulSet'),
      replicas: fc.constantFrom(1, 2, 2, 3),
      readinessProbe: fc.constantFrom(
        SERVER.readinessProbe,
        SERVER.readinessProbe,
        { tcpSocket: { port: 8080 } },
        undefined,
      ),
      livenessProbe: fc.constantFrom(LIVENESS, LIVENESS, undefined),
      lifecycle: fc.constantFrom(SERVER.lifecycle, SERVER.lifecycle, undefined),
      strategy: fc.constantFrom(
        undefined,
        undefined,
        { type: 'Recreate' },
        { rollingUpdate: { maxUnavailable: '100%' } },
      ),
      budgets: fc.constantFrom([], [budget(name)], [budget(name)], [budget(name, { maxUnavailable: 0 })]),
      services: fc.constantFrom([], [service(name)], [service(name)], [service(name, { type: 'NodePort' })]),
      env: fc.constantFrom([], name === 'web' ? [{ name: 'API_URL', value: 'http://api' }] : []),
    })
    .map(({ kind, replicas, strategy, budgets, services, ...container }) => {
      const spec = kind === 'Deployment' ? { strategy } : { serviceName: name }
      return [
        { ...deployment(name, { replicas, spec, container: { ...SERVER, ...container } }), kind },
        ...budgets,
        ...services,
      ]
    })

const CLOSED = object('networking.k8s.io/v1', 'NetworkPolicy', 'closed', { spec: { podSelector: {} } })

const applications = fc.tuple(workloadNamed('web'), workloadNamed('api'), fc.constantFrom([], [], [CLOSED]))

test('no cell is survived whose scenario fails', async () => {
  const seen = new Set<string>()
  for (const objects of fc.sample(applications, { seed: 1, numRuns: 8 })) {
    const files = filesOf(...objects.flat())
    const { table } = (await risksIn(files, { skipsFixTrials: true })).report
    const checked = await checkFiles(
      files,
      '.',
      '--no-find-fixes',
      '--scenarios',
      Object.keys(OPERATION_OF_SCENARIO).join(),
    )
    for (const { scenario, workloads } of checked.applications[0]!.scenarios!)
      for (const { workload, staysAvailable, finishes, cause } of workloads) {
        const { verdict } = table.find((row) => row.workload === workload)!.cells[OPERATION_OF_SCENARIO[scenario]!]
        const fails = staysAvailable === false || finishes === false
        if (fails)
          expect.soft(verdict, `${scenario} of ${workload}: ${cause}\n${files['app.yaml']}`).not.toBe('survived')
        seen.add(`${scenario} ${fails ? 'fails' : verdict}`)
      }
  }
  // The comparison would be empty if no scenario failed, or if nothing survived.
  const expected = Object.keys(OPERATION_OF_SCENARIO).flatMap((scenario) => [
    `${scenario} fails`,
    `${scenario} survived`,
  ])
  expect([...seen]).toEqual(expect.arrayContaining(expected))
})
