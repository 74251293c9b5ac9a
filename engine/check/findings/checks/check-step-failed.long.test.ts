import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { runBriefly, workload } from '../../checks/exhaustive-fixtures.ts'
import { findingText } from '../../model/findings/finding.ts'

const DB = workload('db', { kind: 'StatefulSet', replicas: 1 })
const step = (fields: object, spec = {}) => ({ ...spec, steps: [{ after: '1s', ...fields }] })
const crashOf = (target: string, count = 1) => step({ fault: 'NodeCrash', target }, { nodes: [{ count }] })
const IF_CORDONED = 'kubectl get node node-1 -o jsonpath={.spec.unschedulable} | grep -c true | grep -q 0'

const FAILED_STEPS = [
  [step({ name: 'count', run: 'seq 7\necho 7\nfalse\n' }), { type: 'command-failed', exitCode: 1, stepName: 'count' }],
  [
    step({ run: 'false' }, { expect: [{ eventually: 'false', within: '1s' }] }),
    { type: 'command-failed', violation: { expectationText: 'eventually false' } },
  ],
  [
    {
      steps: [
        { after: '0s', run: 'true' },
        { after: '1s', run: IF_CORDONED },
      ],
      faults: { kinds: ['NodeDrain'], maxDuration: '3s' },
      runs: 2,
    },
    { type: 'command-failed', stepNumber: 2, reproduction: { seed: 1 } },
  ],
  [crashOf('node-11', 6), { type: 'missing-target', suggestion: 'node-1' }],
  [crashOf('master', 7), { type: 'missing-target', suggestion: undefined }],
  [crashOf('disk=ssd'), { type: 'missing-target', isSelector: true }],
  [step({ fault: 'PodDeletion', target: 'db-1' }), { type: 'missing-target', isSelector: false }],
  [step({ fault: 'ContainerCrash', target: 'app=db', container: 'proxy' }), { missingContainer: 'proxy' }],
  [step({ fault: 'ContainerCrash', target: 'app=dbb', container: 'main' }), { suggestion: 'app=db' }],
  [step({ fault: 'NetworkPartition', target: 'node-1 node-2' }), { possibleTargets: [] }],
]

test('each step that fails, or has no target, is an error with what it takes to correct it', async () => {
  const texts = FAILED_STEPS.map(([spec, cause]) => {
    const { findings } = runBriefly(spec, DB)
    expect(findings, JSON.stringify(spec)).toMatchObject([{ rule: 'check-step-failed', severity: 'error', cause }])
    return `${findingText(findings[0]).replace(/^.*?Check a: /, '')}\n`
  })
  await expect(texts.join('')).toMatchFileSnapshot('testdata/check-step-failed.txt')
})

test.each([
  { run: 'false', mayFail: true },
  { run: 'false || true' },
  { fault: 'NodeCrash', target: 'master', mayFail: true },
  { fault: 'ContainerCrash', target: 'app=db', container: 'main' },
])('the step %j has not failed', (fields) => {
  expect(runBriefly(step(fields), DB).findings).toEqual([])
})

test('a drain that a PodDisruptionBudget blocks until its timeout is no mistake in the command', () => {
  const budget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'db' },
    spec: { maxUnavailable: 0, selector: { matchLabels: { app: 'db' } } },
  }
  const drain = step({ run: 'kubectl drain node-1 --ignore-daemonsets --timeout=20s' }, { nodes: [{ count: 1 }] })
  const failure = runBriefly(drain, [...DB, budget]).findings.find(({ rule }) => rule === 'check-step-failed')
  expect(findingText(failure)).toContain('Fix: A PodDisruptionBudget that allows no eviction blocks a drain.')
})
