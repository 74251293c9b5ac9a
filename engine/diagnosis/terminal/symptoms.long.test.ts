import { describe, expect, test } from 'vitest'
import { answerTo, clusterAfter, rootsAfter, service, workload } from '../../../tests/diagnosis/reports.ts'

const get = (address) => `kubectl exec box -- wget -qO- -T 2 ${address}`
const WEB = [workload(), service(), 30]
const SLOW = [workload({ image: 'registry.k8s.io/hpa-example', resources: { limits: { cpu: '100m' } } }), service(), 40]

describe('why begins with what fails for the user', () => {
  test.each([
    [
      'traffic without Pods',
      'service-backend-scaled-to-zero',
      [workload({}, {}, { replicas: 0 }), service(), 'traffic http://web 5/s', 9],
    ],
    ['traffic to another port', 'service-port-unknown', [...WEB, 'traffic http://web:81 5/s', 9]],
    ['too much traffic', 'server-cannot-keep-up', [...SLOW, 'traffic http://web 500/s', 40]],
    ['traffic that is served', undefined, [...WEB, 'traffic http://web 5/s', 9]],
    ['traffic that has stopped', undefined, [...WEB, 'traffic http://web:81 5/s', 9, 'traffic http://web:81 0/s', 1]],
    ['a request before a look at the Pods', 'service-port-unknown', [...WEB, get('web:81'), 'kubectl get pods']],
    ['a request that was corrected', undefined, [...WEB, get('web:81'), get('web'), 'kubectl get pods']],
    ['a request whose cause is gone', undefined, [...WEB, get('web:81'), service({ port: 81, targetPort: 80 }), 5]],
  ])('%s: %s', (_, root, steps) => expect(rootsAfter(steps)[0]).toBe(root))

  test('an answer that does not fit a screen states its cause once, near the end', () => {
    const needing = workload({ envFrom: [{ configMapRef: { name: 'settings' } }] })
    const others = ['a', 'b', 'c'].map((name) => `kubectl run ${name} --image=nginx:no-${name}`)
    const { out } = clusterAfter([needing, service(), ...others, 'traffic http://web 5/s', 40]).run('why --fix')
    const [before, after, repeated] = out.split('The Pod needs ConfigMap')
    expect([before.endsWith('Cause: '), repeated]).toEqual([true, undefined])
    expect(after.split('\n').length).toBeLessThan(24)
  })

  test('a fix is tried against the traffic', () => {
    const it = clusterAfter([workload({}, {}, { replicas: 0 }), service(), 'traffic http://web 5/s', 9])
    expect(answerTo(it, 'why --fix')).toMatch(/100% of the requests to `http:\/\/web` fail.*solved the problem/)
  })
})
