import { describe, expect, test } from 'vitest'
import type { Pod } from '../../../api/types.generated.ts'
import { unmodelledCommandsIn } from '../../../cluster/unmodelled-commands.ts'
import { type Cluster, cluster, clusterFrom, loadWorld, saveWorld, type World } from '../../../index.ts'

const commands = [
  { match: 'brokerctl flags *', stdout: 'a\tdisabled\nb\tenabled\n' },
  { match: 'brokerctl enable a', stdout: 'enabled\n' },
  { match: 'brokerctl check', stdout: 'checking\n', stderr: 'not running\n', exitCode: 69 },
  { match: 'brokerctl ping', stdout: 'PONG\n' },
  { match: 'sh -c *migrate*', stdout: 'migrated\n' },
  { match: 'test -f /data/ready' },
]

const base = cluster({ nodes: 1, images: [{ match: 'ghcr.io/acme/broker', startup: '20s', commands }] }).world()

function withPod(container: object, time = '40s'): Cluster {
  const made = clusterFrom(base)
  const containers = [{ name: 'main', image: 'ghcr.io/acme/broker:1', ...container }]
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec: { containers } }
  made.run(`kubectl apply -f - <<'EOF'\n${JSON.stringify(pod)}\nEOF`)
  made.advance(time)
  return made
}

const isReady = ({ get }: Cluster) => get<Pod>('pods', 'default/p')!.status!.containerStatuses![0]!.ready

describe('exec', () => {
  const running = withPod({})

  test.each([
    ['brokerctl ping', 'PONG\n'],
    ['/opt/broker/bin/brokerctl ping', 'PONG\n'],
    ['brokerctl flags', 'a\tdisabled\nb\tenabled\n'],
    [
      `bash -c 'set -eo pipefail; brokerctl flags -s | grep disabled | cut -f 1 | xargs -r -n1 brokerctl enable'`,
      'enabled\n',
    ],
    [`/bin/sh -c 'cd /nowhere && ./migrate up'`, 'migrated\n'],
    [`sh -c 'test -f /data/ready && timeout 5 env A=1 brokerctl ping'`, 'PONG\n'],
    [`sh -c 'command -v brokerctl'`, '/usr/bin/brokerctl\n'],
  ])('%s gets the result of its rule', (line, out) => {
    expect(running.run(`kubectl exec p -- ${line}`)).toMatchObject({ out, err: '', code: 0 })
  })

  test('a rule sets stderr and the exit code, also in a saved world', () => {
    const { out, err, code } = clusterFrom(loadWorld(saveWorld(running.world())) as World).run(
      'kubectl exec p -- brokerctl check',
    )
    expect([out, code]).toEqual(['checking\n', 69])
    expect(err).toMatch(/^not running\n/)
  })

  test('an unmodelled command says so, and is listed once', () => {
    const { run, world } = clusterFrom(running.world())
    for (const line of ['brokerctl stop', `sh -c 'brokerctl stop'`, 'env brokerctl stop', '/opt/tool']) {
      const { err, code } = run(`kubectl exec p -- ${line}`)
      expect(err, line).toMatch(/^kubefold does not model the command "(brokerctl stop|\/opt\/tool)" of the image ghcr/)
      expect(code, line).toBe(125)
    }
    const place = { image: 'ghcr.io/acme/broker:1', pod: 'default/p', container: 'main' }
    expect(unmodelledCommandsIn(world())).toEqual(
      ['brokerctl stop', '/opt/tool'].map((command) => ({ ...place, command })),
    )
  })

  test.each([
    ['rabbitmq:4.1-management', 'rabbitmqctl status', /does not model the command "rabbitmqctl status"/],
    ['redis:7', 'redis-benchmark', /does not model the command/],
    ['redis:7', 'rabbitmqctl', /executable file not found/],
    ['registry.k8s.io/pause:3.10', 'sh', /executable file not found/],
  ])('without a rule, %s reports %s', (image, line, message) => {
    expect(withPod({ image }).run(`kubectl exec p -- ${line}`).err).toMatch(message)
  })
})

test.each([
  [['brokerctl', 'ping'], true],
  [['brokerctl', 'check'], false],
  [['sh', '-c', 'brokerctl check >/dev/null'], false],
  [['sh', '-c', '[ "$(brokerctl ping)" = PONG ]'], true],
  [['sh', '-c', '[ "$(brokerctl ping)" = OK ]'], false],
  [['sh', '-c', 'brokerctl other'], true],
  [['sh', '-c', 'cat /data/unknown'], true],
])('the exec probe %j gives ready: %s', (command, expected) => {
  const target = withPod({ readinessProbe: { exec: { command }, periodSeconds: 5 } }, '15s')
  expect(isReady(target)).toBe(false)
  target.advance('20s')
  expect(isReady(target)).toBe(expected)
})

test('a hook fails with the result of its command', () => {
  const { run } = withPod(
    { lifecycle: { postStart: { exec: { command: ['sh', '-c', 'sleep 1; brokerctl check'] } } } },
    '15s',
  )
  expect(run('kubectl get events').out).toContain('FailedPostStartHook')
})

test.each([[{ match: '' }], [{ match: 'a', exitCode: 256 }], [{ match: 'a', code: 1 }]])(
  'the entry %j is rejected',
  (entry) => {
    expect(() => cluster({ images: [{ match: 'a', commands: [entry] }] })).toThrow(/images\[0\]\.commands\[0\]/)
  },
)

test('a fact with a malformed entry is rejected', () => {
  const settings = { unknownImages: 'stand-in', rules: [{ match: 'a', commands: [{ match: 1 }] }] }
  expect(() => clusterFrom(base).act({ type: 'images/configured', settings } as never)).toThrow(/commands/)
})
