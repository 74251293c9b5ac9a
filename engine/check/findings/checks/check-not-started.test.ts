import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { imageOf, runBriefly, workload } from '../../checks/exhaustive-fixtures.ts'
import { checkNotStartedRule } from './check-not-started.ts'

test('a Check with an invalid image quotes the finding that says why', () => {
  const { findings, expectations } = runBriefly({}, workload('web', { container: { image: 'A:' } }))
  const [rootCause, notStarted] = findings
  expect(expectations).toMatchObject([{ verdict: 'undecided' }])
  expect(notStarted).toMatchObject({
    rule: 'check-not-started',
    severity: 'note',
    cause: { type: 'deployment-failed', seed: undefined },
    message: `could not start: Deployment default/web: ${rootCause.message}`,
  })
})

test('a slow start within the timeout does not keep a Check from starting', () => {
  const objects = workload('web', { container: { readinessProbe: { tcpSocket: { port: 80 } } } })
  expect(runBriefly({ images: [{ match: imageOf('web'), startup: '30s' }] }, objects).findings).toEqual([])
})

// The manifests of these causes would have to fail with one seed only, or without any finding.
test.each([
  [
    { type: 'manifests-not-ready' },
    { severity: 'error', message: 'could not start: its manifests did not become ready' },
  ],
  [{ type: 'manifests-not-ready', seed: 2 }, { message: expect.stringContaining('with --seed 2') }],
])('without another finding it is an error, and a later seed is named: %j', (cause, expected) => {
  expect(checkNotStartedRule.describe(cause)).toMatchObject(expected)
})
