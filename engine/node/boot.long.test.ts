import { describe, expect, test } from 'vitest'
import { cluster } from '../index.ts'

const mounts = ['disk', 'memory', 'settings'].map((name) => ({ name, mountPath: `/${name}` }))
const step = (name, rest = '') => ({
  name,
  image: 'busybox',
  command: ['sh', '-c', `echo ${name} | tee -a /disk/log >> /memory/log; ${rest}`],
  volumeMounts: mounts,
})

function started(spec = {}) {
  const made = cluster({ nodes: 1 })
  made.run('kubectl create configmap settings --from-literal=mode=old')
  made.apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p' },
    spec: {
      volumes: [
        { name: 'disk', emptyDir: {} },
        { name: 'memory', emptyDir: { medium: 'Memory' } },
        { name: 'settings', configMap: { name: 'settings' } },
      ],
      initContainers: [
        step('first', 'sleep 2'),
        { ...step('sidecar', 'sleep 1d'), restartPolicy: 'Always' },
        step('last'),
      ],
      containers: [step('main', 'sleep 1d')],
      ...spec,
    },
  })
  made.advance('1m')
  const reboot = (whileOff = 'true') => made.run(`poweroff node-1; ${whileOff}; sleep 5; poweron node-1; sleep 40`)
  const read = (path) => made.run(`kubectl exec p -c main -- cat ${path}`).out
  const field = (path) => made.run(`kubectl get pod p -o jsonpath='{${path}}'`).out
  return { ...made, reboot, read, field }
}

const ONE_START = 'first\nsidecar\nlast\nmain\n'

describe('a reboot', () => {
  test('runs the init containers again in order, and keeps only the volumes on disk', () => {
    const { reboot, read, field } = started()
    reboot()
    expect(read('/disk/log')).toBe(ONE_START.repeat(2))
    expect(read('/memory/log')).toBe(ONE_START)
    expect(field('.status.conditions[?(@.type=="Ready")].status')).toBe('True')
  })

  test('holds back the containers while an init container fails', () => {
    const { reboot, field } = started({ initContainers: [step('once', 'mkdir /disk/made')] })
    reboot()
    expect(field('.status.initContainerStatuses[0].lastState.terminated.exitCode')).toBe('1')
    expect(field('.status.containerStatuses[0].restartCount')).toBe('0')
  })

  test('fails a Pod that never restarts', () => {
    const { reboot, field } = started({ restartPolicy: 'Never' })
    reboot()
    expect(field('.status.phase')).toBe('Failed')
    expect(field('.status.initContainerStatuses[0].restartCount')).toBe('0')
  })

  test('mounts the current content of a ConfigMap, and waits for a missing one', () => {
    const { reboot, read, run } = started()
    reboot('kubectl delete configmap settings')
    expect(run('kubectl events --for pod/p').out).toContain('configmap "settings" not found')
    run('kubectl create configmap settings --from-literal=mode=new; sleep 60')
    expect(read('/settings/mode')).toBe('new')
  })

  test('empties /tmp and /run of the node', () => {
    const volumes = ['run', 'tmp', 'srv'].map((name) => ({ name, hostPath: { path: `/${name}/data` } }))
    const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/host/${name}` }))
    const main = { name: 'main', image: 'nginx', volumeMounts }
    const { reboot, run } = started({ volumes, initContainers: [], containers: [main] })
    expect(run('kubectl exec p -- touch /host/run/a /host/tmp/a /host/srv/a').code).toBe(0)
    reboot()
    expect(run("kubectl exec p -- sh -c 'echo /host/*/a'").out).toBe('/host/srv/a\n')
  })
})

test('a restart of the kubelet runs no init container and keeps memory volumes', () => {
  const { run, read } = started()
  run('ssh node-1 systemctl restart kubelet; sleep 30')
  expect(read('/memory/log')).toBe(ONE_START)
})

test('a new kubelet has forgotten the back-off of a container', () => {
  const { run, advance, field } = started({ initContainers: [], containers: [step('main', 'exit 1')] })
  advance('5m')
  const restarts = () => Number(field('.status.containerStatuses[0].restartCount'))
  const before = restarts()
  run('ssh node-1 systemctl restart kubelet; sleep 25')
  expect(restarts()).toBe(before + 2)
})
