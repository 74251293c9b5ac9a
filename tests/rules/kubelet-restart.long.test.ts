/** What a kubelet checks when it starts. The messages and final statuses are those of a real v1.36 kubelet. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'

const restartWith = (flags: string) =>
  `ssh node-1 'echo KUBELET_EXTRA_ARGS=${flags} > /etc/default/kubelet; systemctl restart kubelet'; sleep 15`

const STATES = `kubectl get pods -o jsonpath='{range .items[*]}{.metadata.name}:{.status.phase}:{.status.reason} {end}'`

test.each([
  ['node-role.kubernetes.io/worker=,k8s.io/a=b', 'with --node-labels: [k8s.io/a node-role.kubernetes.io/worker]\n'],
  ['a=b_', "invalid node labels: 'b_' - a valid label must be"],
])('the kubelet refuses --node-labels=%s until the flag is corrected', (labels, error) => {
  const { run } = cluster({ nodes: 1 })
  run(`${restartWith(`--node-labels=${labels}`)}; sleep 60`)
  expect(run('ssh node-1 journalctl -u kubelet | tail').out).toContain(error)
  expect(run('kubectl get nodes').out).toContain('NotReady')
  run(restartWith('--node-labels=node.kubernetes.io/pool=a,topology.kubernetes.io/zone=b,notk8s.io/c'))
  expect(run('kubectl get nodes').out).toContain(' Ready')
})

function relabelledNode() {
  const { run } = cluster({ nodes: 1 })
  const selector = `--overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`
  run('kubectl label node node-1 disk=ssd; kubectl run any --image=nginx')
  run(`kubectl run web --image=nginx ${selector}; kubectl run slow --image=busybox ${selector} -- sleep 9999`)
  run('sleep 30; kubectl label node node-1 disk-')
  return run
}

test('a restart of the kubelet, but not of the runtime, kills the Pods that no longer match the node', () => {
  const run = relabelledNode()
  run('ssh node-1 systemctl restart containerd; sleep 30')
  expect(run(STATES).out).toBe('any:Running: slow:Running: web:Running: ')
  run(restartWith(''))
  expect(run(STATES).out).toBe('any:Running: slow:Failed:NodeAffinity web:Succeeded: ')
  expect(run('kubectl get pods').out).toMatch(/slow +0\/1 +Error.*\nweb +0\/1 +Completed/)
  expect(run('kubectl events --for pod/web').out).toContain('Predicate NodeAffinity failed')
  expect(run('kubectl logs slow && kubectl delete pod slow web').code).toBe(0)
})

test('a reboot fails the Pods that no longer match the node', () => {
  const run = relabelledNode()
  run('ssh node-1 reboot; sleep 120')
  expect(run(STATES).out).toBe('any:Running: slow:Failed:NodeAffinity web:Failed:NodeAffinity ')
})

test('a lower maxPods rejects the newest Pod at the second restart', () => {
  const { run } = cluster({ nodes: 1 })
  run('for name in old new; do kubectl run $name --image=busybox -- sleep 9999; sleep 10; done')
  const count = Number(run('kubectl get pods -A --no-headers | wc -l').out)
  run(restartWith(`--max-pods=${count - 1}`))
  expect(run(STATES).out).toBe('new:Running: old:Running: ')
  run(restartWith(`--max-pods=${count - 1}`))
  expect(run(STATES).out).toBe('new:Failed:OutOfpods old:Running: ')
})

test('a restarted kubelet sees a label that was restored in the same instant', () => {
  const run = relabelledNode()
  run('sleep 5; kubectl label node node-1 disk=ssd; ssh node-1 systemctl restart kubelet; sleep 15')
  expect(run(STATES).out).toBe('any:Running: slow:Running: web:Running: ')
  run('kubectl label node node-1 disk-; ssh node-1 systemctl restart kubelet; sleep 15')
  expect(run(STATES).out).toContain('slow:Failed:NodeAffinity')
})

test('a rejected Pod that never started has the reason in its status', () => {
  const { run } = cluster({ nodes: 1 })
  run(`kubectl run bad --image=nginx:nope --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`)
  run(`kubectl label node node-1 disk=ssd; sleep 30; kubectl label node node-1 disk-; ${restartWith('')}`)
  expect(run(STATES).out).toBe('bad:Failed:NodeAffinity ')
})
