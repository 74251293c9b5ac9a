import { expect, test } from 'vitest'
import { cluster, clusterFrom } from '../../index.ts'

const ready = cluster({ nodes: 1 })
ready.run('kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web')

const CLOSED = { out: '', err: 'Connection to node-1 closed by remote host.\n', code: 255 }

test.each(['reboot', 'sudo /sbin/reboot -f', 'systemctl reboot', 'shutdown -r now', 'shutdown --reboot +0'])(
  '%s closes the session and restarts the containers',
  (line) => {
    const { run, advance, get } = clusterFrom(ready.world())
    expect(run(`ssh node-1 '${line}'`)).toEqual(CLOSED)
    advance('1m')
    expect(get('pods', 'web', 'default')!.status!.containerStatuses).toMatchObject([{ restartCount: 1, ready: true }])
  },
)

test.each(['poweroff', 'systemctl poweroff', 'shutdown -h now', 'shutdown now'])('%s lasts until poweron', (line) => {
  const { run, advance } = clusterFrom(ready.world())
  expect(run(`ssh node-1 '${line}'`)).toEqual(CLOSED)
  advance('1m')
  expect(run('ssh node-1 true').err).toContain('No route to host')
  expect(run('poweron node-1 && ssh node-1 true').code).toBe(0)
})

test.each([
  ['shutdown -r +5', 'Use "shutdown -r now"'],
  ['shutdown', 'Use "shutdown -r now"'],
  ['shutdown -k now', 'does not model the option -k'],
  ['reboot -w', 'does not model the option -w'],
  ['systemctl reboot --dry-run', 'takes no options'],
])('%s leaves the node running', (line, message) => {
  const { run, advance, get } = clusterFrom(ready.world())
  expect(run(`ssh node-1 '${line}'`)).toMatchObject({ err: expect.stringContaining(message), code: 125 })
  advance('1m')
  expect(run('ssh node-1 true').code).toBe(0)
  expect(get('pods', 'web', 'default')!.status!.containerStatuses).toMatchObject([{ restartCount: 0 }])
})

test("a node's reboot keeps the cluster usable when it runs the control plane", () => {
  const { run, advance } = cluster({ nodes: 1, controlPlanes: 1 })
  expect(run('ssh control-plane reboot').code).toBe(255)
  advance('2m')
  expect(run('kubectl get node control-plane --no-headers').out).toMatch(/ Ready /)
})
