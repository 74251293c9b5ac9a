import { expect, test } from 'vitest'
import '../../../parts/index.ts'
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

test('a run with a generated fault also goes on after the last step', () => {
  // The step does damage only after a restart, and only some time after its command has ended.
  const restarted = "kubectl get pods -o jsonpath='{..restartCount}' | grep -q 1"
  const run = `(sleep 60; ${restarted} && kubectl delete service web) &`
  const { verdicts, text } = runTrafficCheck({
    cluster: 'one-node',
    duration: '10s',
    runs: '10',
    steps: JSON.stringify([{ at: '5s', run }]),
    faults: '{kinds: [ContainerCrash], max: 1}',
    expect: alwaysYaml("services.exists(s, s.metadata.name == 'web')"),
  })
  expect(verdicts, text).toEqual(['broken'])
})

test('the time after the last step does not move a deadline', () => {
  const steps = "[{at: 1m, run: '(sleep 30; kubectl create configmap late) &'}]"
  const late = "configmaps.exists(c, c.metadata.name == 'late')"
  expect(verdictsOf(steps, `[{eventually: "${late}", within: 10s}, {always: 'true'}]`)[0]).toBe('broken')
})
