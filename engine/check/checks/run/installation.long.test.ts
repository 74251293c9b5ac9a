import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { openShared } from '../../../cluster/history.ts'
import { allPods } from '../../../cluster/world.ts'
import { isPodReady } from '../../../kinds/core/pod/pod-state.ts'
import { startCluster } from '../../deploy/apply/start.ts'
import { manifest, readyPodCount, runBriefly, workload } from '../exhaustive-fixtures.ts'

const sleeper = (seconds: number) => [{ name: 'wait', image: 'busybox:1.37', command: ['sleep', String(seconds)] }]

/** The migration takes 30 seconds. */
const run = (expectation: object, webDelay: number) =>
  runBriefly({ expect: [expectation] }, [
    manifest('batch/v1', 'Job', 'migrate', {
      spec: { template: { spec: { restartPolicy: 'Never', containers: sleeper(30) } } },
    }),
    ...workload('web', { replicas: 1, pod: { initContainers: sleeper(webDelay) } }),
  ])

const always = `${readyPodCount('web')} == 0 || jobs.exists(j, has(j.status.succeeded))`
const after = 'installStart'

test('a violation during the installation has a counterexample and a replay', () => {
  const { counterexample, shared } = run({ always, after }, 1)
  expect(counterexample).toMatchObject({ isInInstallation: true, outage: { hasEnded: true } })
  const { world } = openShared(shared!, startCluster('one-node', 1).world)
  expect(allPods(world).filter((pod) => pod.metadata.namespace === 'default' && isPodReady(pod))).toHaveLength(2)
  expect(run({ always, after }, 40).expectations).toMatchObject([{ verdict: 'held' }])
})

test('a verdict names installStart if the installation violated what the empty cluster meets', () => {
  expect(run({ always }, 1).expectations).toMatchObject([{ verdict: 'held', reason: expect.stringContaining(after) }])
  expect(run({ always }, 40).expectations[0]!.reason).toBeUndefined()
  expect(run({ always: `${readyPodCount('web')} == 1` }, 1).expectations[0]!.reason).toBeUndefined()
})

test.each([
  [{ eventually: 'ready', within: '20s' }, 'broken'],
  [{ eventually: 'ready', within: '1m' }, 'held'],
  [{ always: 'deployments.size() == jobs.size()' }, 'held'],
  [{ never: "lostData('deployment/web', 'main', '/data')" }, 'held'],
])('from the start of the installation, %j is %s', (expectation, verdict) => {
  expect(run({ ...expectation, after }, 1).expectations).toMatchObject([{ verdict }])
})
