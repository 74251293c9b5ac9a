import { expect, test } from 'vitest'
import { provenChain } from '../../../tests/diagnosis/evidence.ts'
import { clusterAfter, pod, reference, typesOf } from '../../../tests/diagnosis/faulty-cluster.ts'
import { withoutChangeLog } from '../../etcd/store.ts'
import { answerOf } from '../text/answer.ts'

const ask = (world, question, name = 'web') =>
  provenChain(world, { type: 'history', pod: reference('Pod', name), question })
const LARGE = { resources: { requests: { cpu: '1500m' } } }
const shell = (script, more = {}) => ({ image: 'busybox', command: ['sh', '-c', script], ...more })

test('a Pod that is gone was preempted by a named Pod, also when only Events remain', () => {
  const urgent = pod('urgent', { priorityClassName: 'system-cluster-critical' }, LARGE)
  const world = clusterAfter('one-node', pod('web', {}, LARGE), 'sleep 20', urgent, 'sleep 60').world()
  const compacted = { ...world, server: { ...world.server, store: withoutChangeLog(world.server.store) } }
  for (const one of [world, compacted])
    expect(answerOf(ask(one, 'removed'), 'en').cause).toContain('Pod `web` was preempted by Pod `urgent`')
})

test.each([
  [['pod-was-replaced', 'pod-was-deleted'], 'kubectl delete pod -l app=web', {}],
  [['pod-was-deleted-by-controller'], 'kubectl scale deployment web --replicas=0', { isRollout: false }],
  [['pod-was-deleted-by-controller'], 'kubectl set image deployment web nginx=nginx:1.28', { isRollout: true }],
  [['pod-was-deleted-with-owner'], 'kubectl delete deployment web', {}],
  [
    ['pod-was-replaced', 'pod-was-evicted-by-api'],
    'kubectl drain node-1 --ignore-daemonsets; kubectl uncordon node-1',
    { cordonedNode: 'node-1' },
  ],
  [['pod-was-replaced', 'pod-was-evicted-by-taint'], 'kubectl taint node node-1 db:NoExecute', { taint: 'db' }],
  [['pod-was-replaced', 'pod-was-evicted-by-kubelet'], 'ssh node-1 fallocate -l 33G /tmp/big', {}],
  [['pod-never-removed'], 'true', {}],
])('the removal is %j after %s', (types, command, root) => {
  const cluster = clusterAfter('one-node', 'kubectl create deployment web --image=nginx:1.27', 'sleep 20')
  const [{ metadata }] = cluster.list('pods', 'default')
  cluster.run(`${command}; sleep 90`)
  const chain = ask(cluster.world(), 'removed', metadata.name)
  expect(typesOf(chain)).toEqual(types)
  expect(chain.at(-1).cause).toMatchObject(root)
})

test.each([
  [{ type: 'restarted-after-exit', exitCode: 3 }, [pod('web', {}, shell('sleep 5; exit 3'))]],
  [{ type: 'restarted-by-probe', probe: 'liveness' }, [pod('web', {}, { livenessProbe: { tcpSocket: { port: 81 } } })]],
  [
    { type: 'restarted-out-of-memory', limit: '32Mi' },
    [
      pod(
        'web',
        {},
        {
          image: 'mysql:8.4',
          env: [{ name: 'MYSQL_ALLOW_EMPTY_PASSWORD', value: '1' }],
          resources: { limits: { memory: '32Mi' } },
        },
      ),
    ],
  ],
  [{ type: 'restarted-for-change' }, [pod('web'), 'sleep 20', 'kubectl set image pod/web main=nginx:1.28']],
  [
    { type: 'restarted-with-sandbox' },
    [pod('web'), 'sleep 20', (cluster) => cluster.crashNode('node-1'), (cluster) => cluster.restartNode('node-1')],
  ],
  [{ type: 'pod-never-restarted' }, [pod('web')]],
  [{ type: 'pod-without-record' }, []],
])('the restart is %j', (cause, steps) => {
  expect(ask(clusterAfter('one-node', ...steps, 'sleep 80').world(), 'restarted')[0].cause).toMatchObject(cause)
})

test.each([
  ['placed-by-node-name', [pod('web', { nodeName: 'node-2' })]],
  ['only-feasible-node', ['kubectl cordon node-1', pod('web')]],
  ['highest-score', [pod('other', { nodeName: 'node-1' }, LARGE), pod('web')]],
  ['placement-outdated', [pod('web'), 'sleep 5', 'kubectl cordon node-1 node-2']],
])('the placement is %s', (type, steps) => {
  expect(typesOf(ask(clusterAfter('two-nodes', ...steps, 'sleep 10').world(), 'placed')).at(-1)).toBe(type)
})
