import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { traceOfCheck, workload } from '../../exhaustive-fixtures.ts'
import { noEffectTest } from './no-effect.ts'

const single = (fields = {}) => ({ kind: 'StatefulSet', replicas: 1, ...fields })

test('a fault has no effect only if its target has nothing to do while it lasts', () => {
  const steps = [{ after: '5s', run: 'kubectl scale statefulset/web --replicas 2' }]
  const probed = single({ container: { livenessProbe: { tcpSocket: { port: 80 } } } })
  const trace = traceOfCheck({ steps, duration: '9s', faults: { maxDuration: '2s' } }, [
    ...workload('web', single()),
    ...workload('api', probed),
  ])
  const hasNoEffect = (fault: string, target: string, at: number, duration: number, usesNetwork = false) =>
    noEffectTest(trace, { usesNetwork })(
      { fault, target, at, duration },
      trace.instants.findLast((one) => one.at <= at),
    )
  expect({
    endsBeforeWork: hasNoEffect('WatchDelay', 'statefulset-controller', 1000, 3000),
    listsDuringWork: hasNoEffect('WatchDelay', 'statefulset-controller', 1000, 3950),
    lastsIntoWork: hasNoEffect('WatchDelay', 'statefulset-controller', 1000, 5000),
    beginsAfterWork: hasNoEffect('WatchDelay', 'kube-scheduler', 9000, 1000),
    waitsForNextRequest: hasNoEffect('RequestLoss', 'statefulset-controller', 1000, 0),
    crashWithoutState: hasNoEffect('ControllerCrash', 'kube-scheduler', 1000, 1000),
    unusedNetwork: hasNoEffect('NetworkDelay', 'default/web-0', 1000, 1000),
    usedNetwork: hasNoEffect('NetworkDelay', 'default/web-0', 1000, 1000, true),
    delayedProbe: hasNoEffect('NetworkDelay', 'default/api-0', 1000, 1000),
    unusedDns: hasNoEffect('DnsOutage', 'kube-dns', 1000, 1000),
    otherKind: hasNoEffect('NodeCrash', 'node-1', 1000, 1000),
  }).toEqual({
    endsBeforeWork: true,
    listsDuringWork: false,
    lastsIntoWork: false,
    beginsAfterWork: true,
    waitsForNextRequest: false,
    crashWithoutState: true,
    unusedNetwork: true,
    usedNetwork: false,
    delayedProbe: false,
    unusedDns: true,
    otherKind: false,
  })
})

test('a crash loses the timer of a controller, and the scheduler keeps a Pending Pod in its queue', () => {
  const steps = [{ after: '1s', run: 'kubectl scale deployment/web --replicas 1' }]
  const trace = traceOfCheck(
    { steps, faults: { maxDuration: '1s' } },
    workload('web', { replicas: 0, pod: { nodeSelector: { a: 'b' } } }),
  )
  const hasNoEffect = (fault: string, target: string) =>
    noEffectTest(trace, { usesNetwork: false })(
      { fault, target, at: 2900, duration: 100 },
      trace.instants.findLast(({ at }) => at <= 2900),
    )
  expect(hasNoEffect('WatchDelay', 'deployment-controller')).toBe(true)
  expect(hasNoEffect('ControllerCrash', 'deployment-controller')).toBe(false)
  expect(hasNoEffect('WatchDelay', 'kube-scheduler')).toBe(false)
})
