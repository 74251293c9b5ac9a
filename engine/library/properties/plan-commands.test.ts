import { expect, test } from 'vitest'
import { always, cluster, type PlanStep, verify } from '../../index.ts'

const base = cluster({ nodes: 2 })
base.run('kubectl create deployment web --image=nginx')
base.settle()

const invariants = [always('web exists', ({ get }) => get('deployment', 'web'))]
const WRONG = 'kubectl set image deployment/web wrong=nginx:1.28'
const planOf = (lines: readonly string[]): readonly PlanStep[] => lines.map((run) => ({ run }))

test.each([
  [[WRONG], /plan\[0\] failed with exit code 1.*unable to find container named "wrong"/s],
  [['sleep 100', WRONG, 'true'], /plan\[1\] failed/],
  [[`${WRONG}; true`], /plan\[0\] failed/],
  [[`${WRONG} &`], /plan\[0\] failed/],
  [[`false || ${WRONG}`], /plan\[0\] failed/],
  [['echo "open'], /plan\[0\] failed, because it is not a complete/],
  [['sleep 10000', 'kubectl scale deployment web --replicas=2'], /plan\[0\] did not finish/],
  [['sleep 100; kubectl delete deployment web'], /Property violated/],
  [['kubectl delete deployment web', WRONG], /Property violated/],
])('the commands %j are not a pass', (lines, message) => {
  expect(() => verify(base, { invariants, plan: planOf(lines) })).toThrow(message)
})

test('a command may be allowed to fail or to keep running', () => {
  const plan: readonly PlanStep[] = [
    ...planOf([`${WRONG} || true`, `(${WRONG}; false) || date`, 'kubectl get pods --watch &']),
    { fault: 'NodeDrain', target: 'node-1' },
  ]
  expect(verify(base, { invariants, plan }).exercised).toEqual(['web exists'])
})

test('mayFail excuses all commands of its own step, and no other step', () => {
  const run = 'kubectl get cm x; kubectl get cm y'
  const verifyPlan = (...plan) => verify(cluster(), { invariants: [], plan })
  expect(() => verifyPlan({ run, mayFail: true })).not.toThrow()
  expect(() => verifyPlan({ run, mayFail: true }, { run })).toThrow('failed with exit code 1')
})
