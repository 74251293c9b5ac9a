import { expect, test } from 'vitest'
import {
  deployment,
  forkWith,
  patching,
  pod,
  referenceIn,
  request,
  webCluster,
} from '../../../tests/diagnosis/answers.ts'
import { manifest, script } from '../../../tests/diagnosis/reports.ts'
import { cluster } from '../../index.ts'
import { diagnose } from '../diagnose.ts'
import { attemptsFor } from './attempts.ts'
import { remedyFinder } from './remedy.ts'
import { symptomSubjects } from './symptoms.ts'
import { tryProposal } from './trial.ts'
import { faultsIn } from './verdict.ts'

const start = cluster({ nodes: 1 })
const CLUSTER = { type: 'cluster' }
const template = {
  spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybxo', command: ['true'] }] },
}
const PROBE = { readinessProbe: { tcpSocket: { port: 81 }, periodSeconds: 5 } }

test.each([
  ['an image is set', [pod('api', { image: 'ngnix' })], 'cured', [false]],
  ['a Pod with an immutable field is replaced', [pod('api', PROBE)], 'cured', [true]],
  ['a further fault appears', [pod('api', { image: 'ngnix', ...PROBE })], 'cause-removed', [false]],
  [
    'a CronJob is proven by a run',
    [
      manifest('batch/v1', 'CronJob', 'report', {
        spec: { schedule: '0 0 1 1 *', jobTemplate: { spec: { template } } },
      }),
      'kubectl create job first --from=cronjob/report',
    ],
    'cured',
    [false, undefined],
  ],
  ['a cause without a proposal', [pod('api', script('exit 1'))], 'undecided', []],
])('%s', (_title, steps, verdict, replaces) => {
  const world = forkWith(start, ...steps, 60).world()
  const remedy = remedyFinder(world, CLUSTER)(diagnose(world, CLUSTER)[0])
  expect([remedy.verdict, remedy.commands.map(({ action }) => action.replaces)]).toEqual([verdict, replaces])
})

test('a new Pod alone is a cure only if the fault stays away', () => {
  const probe = { readinessProbe: { exec: { command: ['test', '!', '-e', '/tmp/stuck'] }, periodSeconds: 5 } }
  const healthy = forkWith(start, deployment('api', probe), 20)
  const verdictOfNewPod = (it) => {
    const world = it.world()
    const [chain] = diagnose(world, CLUSTER)
    const subjects = symptomSubjects(world, CLUSTER, chain)
    const baseline = { world, chain, subjects, faults: faultsIn(world, world, subjects) }
    const proposal = [{ type: 'restart', target: referenceIn(it, 'deployment/api') }]
    return tryProposal(baseline, proposal, { isControl: true }).verdict
  }
  expect(verdictOfNewPod(forkWith(healthy, 'kubectl exec deployment/api -- touch /tmp/stuck', 90))).toBe('cured')
  expect(verdictOfNewPod(forkWith(start, deployment('api', PROBE), 90))).toBe('failed')
  // Each new Pod works at first, and gets stuck after two minutes.
  const relapsing = deployment('api', { ...script('sleep 120; touch /tmp/stuck; sleep 9999'), ...probe })
  expect(verdictOfNewPod(forkWith(start, relapsing, 220))).not.toBe('cured')
})

test('a fix is tried against the request that failed', () => {
  const it = forkWith(webCluster(), patching('service/web', { internalTrafficPolicy: 'Local' }), 2)
  const topic = request('http://web')(it)
  const [chain] = diagnose(it.world(), topic)
  expect(attemptsFor(it.world(), topic, chain)).toMatchObject([{ trial: { verdict: 'cured' } }])
  expect(attemptsFor(it.world(), CLUSTER, chain)).toEqual([])
})
