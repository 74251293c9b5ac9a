import { describe, expect, test } from 'vitest'
import {
  answerTo,
  clusterAfter,
  manifest,
  script,
  service,
  template,
  workload,
} from '../../../tests/diagnosis/reports.ts'

const job = (container, spec = {}) =>
  manifest('batch/v1', 'Job', 'web', { spec: { template: template(container, { restartPolicy: 'Never' }), ...spec } })

describe('no answer is an all-clear while a Pod is failing', () => {
  test.each([
    [
      'an old run of a CronJob that has been repaired',
      'cronjob/web',
      [
        "kubectl create cronjob web --image=nginx:nope --schedule='* * * * *' -- date",
        130,
        'kubectl set image cronjob/web web=busybox:1.36',
        130,
      ],
    ],
    ['a Job that has failed', 'job/web', [job(script('exit 1'), { backoffLimit: 0 }), 30]],
    ['a paused Deployment', 'deployment/web', [workload(script('exit 1')), 30, 'kubectl rollout pause deployment/web']],
    [
      'a Pod that was evicted and replaced',
      'deployment/web',
      [
        workload({
          ...script('sleep 20; dd if=/dev/zero of=/tmp/x bs=1M count=50; sleep 3600'),
          resources: { limits: { 'ephemeral-storage': '10Mi' } },
        }),
        90,
      ],
    ],
  ])('%s', (_, subject, steps) => {
    const it = clusterAfter(steps)
    for (const question of ['why', 'why -n default', 'why pods', `why ${subject}`])
      expect(answerTo(it, question), question).not.toContain('No problem was found')
  })

  test('the answer about a healthy object names the Pods that fail beside it', () => {
    const answer = answerTo(clusterAfter([workload(script('exit 1')), 30]), 'why configmap/kube-root-ca.crt')
    expect(answer).toMatch(/perhaps unrelated: - The program in container `web` fails/)
  })

  test('a Pod that has succeeded is no failure', () =>
    expect(answerTo(clusterAfter([job(script('true')), 30]), 'why')).toMatch(/^No problem was found/))
})

describe('a request from a workload', () => {
  const it = clusterAfter([workload(), service(), 'kubectl create deployment idle --image=nginx --replicas=0', 20])

  test.each(['deployment/web', 'deploy/web', 'web', 'default/web'])(
    '--from %s sends it from one of its Pods',
    (sender) => expect(answerTo(it, `why http://web --from ${sender}`)).toMatch(/stops a request from Pod `web-/),
  )

  test('needs a Pod', () => expect(answerTo(it, 'why http://web --from deploy/idle')).toContain('has no Pod'))
  test('is not one from a Service', () =>
    expect(answerTo(it, 'why http://web --from svc/web')).toContain('cannot send'))
})
