import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { alwaysYaml, runTrafficCheck } from '../traffic/fixtures.ts'

const verdictsOf = (steps: string, expectations: string): readonly string[] =>
  runTrafficCheck({ cluster: 'one-node', duration: '1m', steps, expect: expectations }).verdicts

test.each([
  ['at: 5m, run: kubectl delete deployment web', 'broken'],
  ['at: 1m, run: kubectl delete deployment web', 'broken'],
  ['at: 1s, run: sleep 400; kubectl delete deployment web', 'broken'],
  ['at: 5m, run: kubectl get deployment web', 'held'],
])('a run of one minute goes on after the step {%s}, and is %s', (step, verdict) => {
  expect(verdictsOf(`[{${step}}]`, alwaysYaml("answers('web:80')"))).toEqual([verdict])
})

test('the time after the last step does not move a deadline', () => {
  const steps = "[{at: 1m, run: '(sleep 30; kubectl create configmap late) &'}]"
  const late = "configmaps.exists(c, c.metadata.name == 'late')"
  expect(verdictsOf(steps, `[{eventually: "${late}", within: 10s}, {always: 'true'}]`)[0]).toBe('broken')
})
