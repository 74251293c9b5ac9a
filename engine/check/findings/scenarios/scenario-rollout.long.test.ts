/** From manifests to the causes and the text of `scenario-rollout`. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { inScenario, nodePools, scenarioTable, sound, webImage } from '../../../../tests/helpers/scenario-tables.ts'
import { claim, container, daemonSet, ingress, mountingClaim, quota, service } from '../../rules/fixtures.ts'

const rolled = (shape, config?, ...others) =>
  inScenario('rollout', [sound({ replicas: 1, ...shape }), service(), ...others], config)

const withPreStop = (preStop) => ({ main: { lifecycle: { preStop } } })
const NO_HOOK = { main: { lifecycle: undefined } }
const EXITS_AT_ONCE = webImage({ onSigterm: { exitAfter: '0s' } })

test('an early shutdown names the proxy that still sends requests, and what was assumed', () =>
  expectFindings(scenarioTable('rollout-shutdown'), [
    ['a preStop sleep', rolled({})],
    [
      'no grace period',
      rolled({ ...NO_HOOK, podSpec: { terminationGracePeriodSeconds: 0 } }),
      'error early-shutdown at terminationGracePeriodSeconds: 0',
    ],
    ['no hook', rolled(NO_HOOK), 'error early-shutdown at image: example.com/web:1'],
    [
      'no hook, behind an Ingress',
      rolled(NO_HOOK, EXITS_AT_ONCE, ingress()),
      'error early-shutdown at image: example.com/web:1',
    ],
    [
      'a sleep that is too short for an Ingress',
      rolled(withPreStop({ sleep: { seconds: 1 } }), EXITS_AT_ONCE, ingress()),
      'error early-shutdown at preStop:',
    ],
    [
      'a command of unknown duration',
      rolled(withPreStop({ exec: { command: ['/drain'] } })),
      'warning early-shutdown at preStop:',
    ],
  ]))

test('the probes of a container must cover its start-up', () => {
  const SLOW = webImage({ startup: '20s' })
  const proxy = container({ name: 'proxy', image: 'example.com/proxy:1', ports: [{ containerPort: 9000 }] })
  const [probingProxy] = sound({ main: { readinessProbe: { tcpSocket: { port: 9000 } } } }).spec.template.spec
    .containers
  return expectFindings(scenarioTable('rollout-start'), [
    ['a readinessProbe of the port', rolled({}, SLOW)],
    [
      'no readinessProbe',
      rolled({ main: { readinessProbe: undefined } }, SLOW),
      'error ready-too-early at image: example.com/web:1',
    ],
    [
      'a readinessProbe that a quicker container answers',
      rolled({ podSpec: { containers: [probingProxy, proxy] } }, webImage({ startup: '20s', listens: [80] })),
      'error ready-too-early at readinessProbe:',
    ],
  ])
})

test('a sidecar that requests need must run whenever the Pod receives them', () => {
  const proxy = (more?) => container({ name: 'proxy', image: 'example.com/proxy:1', ...more })
  const logs = container({ name: 'logs', image: 'example.com/logs:1', ports: [{ containerPort: 9000 }] })
  const [main] = sound().spec.template.spec.containers
  const listening = proxy({ ports: [{ containerPort: 5432 }] })
  const mesh = (rule?) => ({ images: [{ match: 'example.com/proxy', meshProxy: true, ...rule }] })
  const besides = (...sidecars) => ({ podSpec: { containers: [logs, main, ...sidecars] } })
  return expectFindings(scenarioTable('rollout-sidecars'), [
    ['a mesh proxy', rolled(besides(proxy()), mesh(), ingress()), 'error sidecar-exits-first at name: proxy'],
    [
      'a sidecar that is called',
      rolled(besides(listening), webImage({ paths: { '/orders': { calls: ['localhost:5432'] } } })),
      'error sidecar-exits-first at name: proxy',
    ],
    [
      'a native sidecar that starts slowly',
      rolled({ podSpec: { initContainers: [proxy({ restartPolicy: 'Always' })] } }, mesh({ startup: '8s' })),
      'error sidecar-starts-late at name: proxy',
    ],
    ['a sidecar that no request needs', rolled(besides())],
  ])
})

test('a strategy that stops all Pods is only a warning if the workload has a reason for it', () => {
  const RECREATE = { strategy: { type: 'Recreate' } }
  const NO_SURGE = { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: '100%' } } }
  const agent = sound({ replicas: undefined, updateStrategy: { rollingUpdate: { maxUnavailable: 2 } } }, daemonSet)
  const ALL_STOP = 'all-may-be-unavailable at maxUnavailable:'
  return expectFindings(scenarioTable('rollout-strategies'), [
    ['Recreate', rolled(RECREATE), 'warning recreate-strategy at type: Recreate'],
    [
      'Recreate with a volume',
      rolled({ ...RECREATE, ...mountingClaim() }, undefined, claim()),
      'warning recreate-strategy at type: Recreate',
    ],
    ['no surge', rolled({ ...NO_SURGE, replicas: 2 }), `error ${ALL_STOP} 100%`],
    [
      'no surge with a volume',
      rolled({ ...NO_SURGE, ...mountingClaim() }, undefined, claim()),
      `warning ${ALL_STOP} 100%`,
    ],
    ['a DaemonSet on two nodes', inScenario('rollout', [agent], nodePools({ count: 2 })), `error ${ALL_STOP} 2`],
    ['a DaemonSet on one node', inScenario('rollout', [agent], nodePools({ count: 1 })), `warning ${ALL_STOP} 2`],
  ])
})

test('a stuck rollout names what the surge Pod waits for', () => {
  const ONE_NODE = nodePools({ count: 1, cpu: 2 })
  const hostPort = { main: { ports: [{ containerPort: 80, hostPort: 80 }] } }
  const large = { main: { resources: { requests: { cpu: '1500m' } } } }
  const withClaim = (mode) => rolled(mountingClaim(), undefined, claim('data', { accessModes: [mode] }))
  return expectFindings(scenarioTable('rollout-stalls'), [
    ['a full quota', rolled({}, undefined, quota({ pods: '1' })), 'error quota-exceeded at pods: "1"'],
    ['a quota with room for it', rolled({}, undefined, quota({ pods: '2' }))],
    ['a ReadWriteOnce volume', withClaim('ReadWriteOnce'), 'error exclusive-volume at name: data'],
    ['a ReadWriteOncePod volume', withClaim('ReadWriteOncePod'), 'error exclusive-volume at name: data'],
    ['a ReadWriteOnce volume in a cluster with one node', rolled(mountingClaim(), ONE_NODE, claim())],
    ['a host port on inferred nodes', rolled({ ...hostPort, replicas: 3 }), 'error unschedulable-pod at containers:'],
    ['a full node', rolled(large, ONE_NODE), 'error unschedulable-pod at resources:'],
  ])
})
