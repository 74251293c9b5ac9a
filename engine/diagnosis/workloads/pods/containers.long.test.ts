import { test } from 'vitest'
import { expectDiagnosis, expectProvenCauses } from '../../../../tests/diagnosis/expected-causes.ts'
import {
  configMap,
  configMapKey,
  env,
  event,
  exited,
  mount,
  placed,
  pod,
  READY,
  secret,
  secretKey,
} from '../../../../tests/diagnosis/manifests.ts'
import { crashed, running, waiting } from '../../../../tests/diagnosis/real-pod.ts'
import { script } from '../../../../tests/diagnosis/reports.ts'
import { containerIn, inquiryIn, simulated, stored } from '../../../../tests/diagnosis/worlds.ts'
import { containerChain } from './containers.ts'

const AT = 'Pod/web spec.containers.0'
const EXEC = { exec: { command: ['check'] }, periodSeconds: 10 }
const TCP = { tcpSocket: { port: 80 }, periodSeconds: 10, failureThreshold: 3 }
const unhealthy = (probe, message = 'not ready', more = {}) =>
  event('Pod/web', 'Unhealthy', `${probe} probe failed: ${message}`, more)
const killed = (message, more = {}) =>
  event('Pod/web', 'Killing', `Container main ${message}`, { type: 'Normal', ...more })
const restarted = (seconds, restartCount, ready, lastRun = 30) => ({
  ...running(seconds),
  ready,
  restartCount,
  lastState: exited(1, seconds, lastRun).state,
})
const startError = (message) => crashed({ reason: 'StartError', exitCode: 128, message })
const notFound = (command) => [
  { command: [command] },
  startError(`exec: "${command}": executable file not found in $PATH`),
]
const configError = (message) => waiting('CreateContainerConfigError', message)
const NOT_FOUND = 'exec: "check": executable file not found in $PATH'
const REFUSED = 'dial tcp 10.0.0.5:80: connect: connection refused'
const HOOK = { lifecycle: { postStart: { exec: { command: ['false'] } } } }

function expectContainer(container, status, events, expected, spec = {}, podStatus = {}) {
  const world = stored([placed(pod('web', container, spec), status, podStatus), ...events])
  const chain = containerChain(inquiryIn(world), containerIn(world, 'web'))
  expectProvenCauses(world, chain && [chain], expected)
}

test.each([
  [
    'a crash',
    { args: ['serve'] },
    crashed(),
    [],
    { type: 'container-crashes', exitCode: 1, at: `${AT}.args`, skipsEntrypoint: undefined, isEarlierLine: undefined },
  ],
  [
    'an exit without work',
    {},
    crashed({ exitCode: 0 }),
    [],
    { type: 'container-has-nothing-to-do', hasCommand: false, at: `${AT}.command` },
  ],
  ['an exit after its arguments', { args: ['date'] }, exited(0), [], { hasCommand: true, at: `${AT}.args` }],
  [
    'a split script',
    { command: ['sh', '-c', 'sleep', '3600'] },
    crashed(),
    [],
    { type: 'container-script-split', script: 'sleep 3600' },
  ],
  [
    'a crash of a script with arguments',
    { command: ['sh', '-c', 'serve $0', '80'] },
    crashed(),
    [],
    'container-crashes',
  ],
  ['a script without -c', { command: ['sh', 'sleep 3600'] }, crashed(), [], 'container-script-without-option'],
  ['a crash of a script file', { command: ['sh', '/run.sh'] }, crashed(), [], 'container-crashes'],
  [
    'a crash of a program that is no shell',
    { command: ['python', '-c', 'main', 'a'] },
    crashed(),
    [],
    'container-crashes',
  ],
  ['a missing command', ...notFound('serve'), [], { type: 'container-command-not-found', executable: 'serve' }],
  ['an option in place of a command', ...notFound('--port'), [], 'container-command-is-option'],
  ['a command line in one word', ...notFound('sleep 9'), [], 'container-command-is-one-string'],
  [
    'a command that is not executable',
    {},
    startError('exec: "/run.sh": permission denied'),
    [],
    'container-command-not-executable',
  ],
  [
    'another error of the runtime',
    {},
    startError('no cgroup'),
    [],
    { type: 'container-start-failed', message: 'no cgroup' },
  ],
  [
    'a mount that the runtime refuses',
    mount('/etc/a'),
    startError('mounting "x" to rootfs at "/etc/a": not a directory'),
    [],
    { type: 'container-mount-refused', obstacle: 'wrong-type' },
  ],
  [
    'its memory limit',
    { resources: { limits: { memory: '20Mi' } } },
    crashed({ reason: 'OOMKilled' }),
    [],
    { type: 'container-exceeds-memory-limit', limit: '20Mi' },
  ],
  ['the memory of its node', {}, crashed({ reason: 'OOMKilled' }), [], 'container-killed-for-node-memory'],
  [
    'a limit below the needs of the runtime',
    { resources: { limits: { memory: '128m' } } },
    startError('container init was OOM-killed'),
    [],
    { type: 'container-memory-limit-too-small', at: `${AT}.resources.limits.memory` },
  ],
  ['a failed hook', HOOK, crashed(), [event('Pod/web', 'FailedPostStartHook')], 'container-hook-failed'],
  [
    'the probe that killed it, whatever its exit code',
    { livenessProbe: EXEC },
    crashed(),
    [unhealthy('Liveness'), killed('failed liveness probe')],
    { type: 'probe-command-fails', output: 'not ready' },
  ],
  [
    'a crash long after such a kill',
    { livenessProbe: EXEC },
    crashed(),
    [unhealthy('Liveness'), killed('failed liveness probe', { age: 100 })],
    'container-crashes',
  ],
  [
    'a crash before such a kill',
    { livenessProbe: EXEC },
    crashed(),
    [unhealthy('Liveness'), killed('failed liveness probe', { age: 1 })],
    'container-crashes',
  ],
  [
    'a probe that ends a slow start',
    { livenessProbe: TCP },
    crashed({ exitCode: 137 }),
    [unhealthy('Liveness', REFUSED), killed('failed liveness probe')],
    { type: 'probe-ends-slow-start', seconds: 20 },
  ],
  ['nothing after a change of its definition', {}, crashed(), [killed('definition changed')], []],
  ['nothing after a restart of its node', {}, crashed({ reason: 'Unknown' }), [], []],
  ['nothing after its node has lost it', {}, crashed({ reason: 'ContainerStatusUnknown' }), [], []],
  ['repeated crashes, until it outlives the last run', {}, restarted(31, 2, true), [], 'container-crashes'],
  ['nothing once it has outlived that run', {}, restarted(32, 2, true), [], []],
  ['nothing after a run of ten minutes', {}, restarted(5, 2, true, 600), [], []],
  ['nothing after a single crash', {}, restarted(5, 1, true), [], []],
  ['a single crash while it is not ready', {}, restarted(5, 1, false), [], 'container-crashes'],
  [
    'a single crash while its liveness probe fails',
    { livenessProbe: EXEC },
    restarted(5, 1, true),
    [unhealthy('Liveness')],
    'container-crashes',
  ],
  [
    'nothing if that probe failed only in the last run',
    { livenessProbe: EXEC },
    restarted(4, 1, true),
    [unhealthy('Liveness')],
    [],
  ],
  [
    'a missing Secret',
    env({ A: secretKey('login', 'a') }),
    configError('secret "login" not found'),
    [],
    { type: 'referenced-object-missing', existing: [] },
  ],
  [
    'a key with other punctuation',
    env({ A: configMapKey('settings', 'db_host') }),
    configError(''),
    [configMap('settings', { a: '', 'DB-HOST': '' })],
    { similarKey: 'DB-HOST' },
  ],
  ['nothing once the Secret exists', {}, configError('secret "login" not found'), [], []],
  [
    'a user that cannot be verified',
    {},
    configError('container has runAsNonRoot and image has non-numeric user (app)'),
    [],
    { type: 'container-runs-as-root', user: 'app' },
  ],
  [
    'another invalid setting',
    {},
    waiting('CreateContainerError', 'no command specified'),
    [],
    'container-config-invalid',
  ],
  ['nothing while it is being created', HOOK, waiting('ContainerCreating'), [], []],
  [
    'a long initial delay',
    { readinessProbe: { ...TCP, initialDelaySeconds: 900 } },
    running(60),
    [],
    { type: 'probe-delayed', seconds: 900 },
  ],
  ['no delay in its first minute', { readinessProbe: { ...TCP, initialDelaySeconds: 900 } }, running(59), [], []],
  ['no delay that has passed', { readinessProbe: { ...TCP, initialDelaySeconds: 60 } }, running(60), [], []],
  [
    'a readiness probe that fails after a minute',
    { readinessProbe: TCP },
    running(60),
    [unhealthy('Readiness', REFUSED)],
    'probe-finds-no-listener',
  ],
  ['no such probe in its first minute', { readinessProbe: TCP }, running(59), [unhealthy('Readiness', REFUSED)], []],
  [
    'such a probe once its startup probe has passed',
    { readinessProbe: TCP, startupProbe: TCP },
    running(9),
    [unhealthy('Readiness', REFUSED)],
    'probe-finds-no-listener',
  ],
  [
    'no startup probe that may still pass',
    { startupProbe: TCP },
    { ...running(90), started: false },
    [unhealthy('Startup', REFUSED)],
    [],
  ],
  [
    'a startup probe that can never pass',
    { startupProbe: EXEC },
    { ...running(9), started: false },
    [unhealthy('Startup', NOT_FOUND)],
    { type: 'probe-command-not-found', probe: 'startupProbe' },
  ],
  [
    'a liveness probe that is about to restart it',
    { livenessProbe: EXEC },
    READY,
    [unhealthy('Liveness', NOT_FOUND, { age: 10 })],
    'probe-command-not-found',
  ],
  [
    'no liveness probe that has passed since',
    { livenessProbe: EXEC },
    READY,
    [unhealthy('Liveness', NOT_FOUND, { age: 11 })],
    [],
  ],
  ['no liveness probe that may pass later', { livenessProbe: EXEC }, READY, [unhealthy('Liveness')], []],
])('the status of a container shows %s', (_title, container, status, events, expected) =>
  expectContainer(container, status, events, expected),
)

const http = (more = {}) => ({ httpGet: { port: 80, path: '/up', ...more }, timeoutSeconds: 2 })
const status = (code) => `HTTP probe failed with statuscode: ${code}`

test.each([
  [http(), status(404), 9, { type: 'probe-path-not-found', path: '/up', at: `${AT}.readinessProbe.httpGet.path` }],
  [http(), status(403), 9, { type: 'probe-gets-error-status', status: 403 }],
  [http(), status(500), 9, []],
  [http(), status(500), 90, 'probe-gets-error-status'],
  [http({ port: 'http' }), 'strconv.Atoi', 9, { type: 'probe-port-name-unknown', portNames: [] }],
  [
    http({ scheme: 'HTTPS' }),
    'http: server gave HTTP response to HTTPS client',
    9,
    { type: 'probe-wrong-scheme', served: 'HTTP' },
  ],
  [http(), 'context deadline exceeded', 90, { type: 'probe-times-out', seconds: 2 }],
  [EXEC, 'command timed out', 90, { type: 'probe-times-out', seconds: 1 }],
  [EXEC, 'NOAUTH Authentication required', 90, { isLoginRefused: true }],
  [EXEC, '', 90, { output: undefined, isLoginRefused: undefined, shows: ['Unhealthy'] }],
  [http(), 'EOF', 90, 'unknown'],
  [http({ host: 'db' }), REFUSED, 90, 'unknown'],
  [{ tcpSocket: { port: 80, host: 'db' } }, REFUSED, 90, 'unknown'],
])('the readiness probe %j fails with %j after %d seconds', (readinessProbe, message, seconds, expected) => {
  expectContainer({ readinessProbe }, running(seconds), [unhealthy('Readiness', message)], expected)
})

test.each([
  [{ tcpSocket: { port: 8080 } }, { type: 'probe-wrong-port', listening: [8080] }],
  [{ tcpSocket: { port: 80 } }, 'probe-ends-slow-start'],
  [{ tcpSocket: { port: 8080, host: 'db' } }, 'probe-ends-slow-start'],
  [{ httpGet: { port: 8080, host: 'db' } }, 'probe-ends-slow-start'],
  [{ tcpSocket: { port: 'http' } }, 'probe-ends-slow-start'],
])(
  'the startup probe %j, which has passed, may tell the port of a container that is down',
  (startupProbe, expected) => {
    const events = [unhealthy('Liveness', REFUSED), killed('failed liveness probe')]
    expectContainer({ startupProbe, livenessProbe: TCP }, crashed({ exitCode: 137 }), events, expected)
  },
)

const asInit = { initContainers: [{ name: 'main', image: 'busybox' }], containers: [{ name: 'web', image: 'nginx' }] }

test.each([
  ['an init container has completed', asInit, exited(0), {}, []],
  [
    'an init container has run for a minute',
    asInit,
    running(60),
    {},
    { type: 'init-container-keeps-running', seconds: 60 },
  ],
  ['an init container has run for less', asInit, running(59), {}, []],
  ['a container that never restarts has completed', { restartPolicy: 'Never' }, exited(0), {}, []],
  ['a container of a failed Pod has completed', {}, exited(0), { phase: 'Failed' }, []],
])('%s', (_title, spec, state, podStatus, expected) => expectContainer({}, state, [], expected, spec, podStatus))

const probing = (readinessProbe, container = {}) => pod('web', { readinessProbe, ...container })

test.each([
  [
    'another port',
    probing({ tcpSocket: { port: 81 } }),
    { type: 'probe-wrong-port', listening: [80], missingPath: undefined },
  ],
  ['another port and a missing path', probing(http({ port: 81 })), { missingPath: '/up' }],
  ['another port and a path that exists', probing(http({ port: 81, path: '/' })), { missingPath: undefined }],
  [
    'another port and headers, which may select the path',
    probing(http({ port: 81, httpHeaders: [{ name: 'Host', value: 'a' }] })),
    { missingPath: undefined },
  ],
  ['another port and HTTPS', probing(http({ port: 81, scheme: 'HTTPS' })), { missingPath: undefined }],
  [
    'a server on the loopback address',
    probing(TCP, script('httpd -f -p 127.0.0.1:80')),
    { type: 'probe-refused-by-bind-address', addresses: ['127.0.0.1'], hasSidecar: false, at: `${AT}.command.2` },
  ],
  ['a program that complains', probing(EXEC, script('wget -T 1 http://db; sleep 999')), 'app-unknown-host'],
  [
    'another port, whatever the program complains of',
    probing({ tcpSocket: { port: 81 } }, script('wget -T 1 http://db; httpd -f -p 80')),
    'probe-wrong-port',
  ],
  ['a misspelt command', pod('web', { command: ['slep'] }), { similarName: 'sleep' }],
  [
    'a shell that the image lacks',
    pod('web', { image: 'busybox:1.36', command: ['/bin/bash'] }),
    { similarName: 'sh' },
  ],
  [
    'the last line of a crash',
    pod('web', script('echo one; echo out of luck; exit 3')),
    { exitCode: 3, logLine: 'out of luck' },
  ],
  [
    'no line that repeats a Secret',
    [secret('login', { a: 'tea-leaves' }), pod('web', script('echo tea-leaves; exit 3'))],
    { logLine: undefined },
  ],
  [
    'no Secret that was expanded in the command',
    [secret('login', { a: 'tea-leaves' }), pod('web', { command: ['$(A)'], ...env({ A: secretKey('login', 'a') }) })],
    { executable: '$(A)' },
  ],
  [
    'a command that skips the entrypoint',
    pod('web', { image: 'postgres:17', command: ['postgres'] }),
    { skipsEntrypoint: true },
  ],
  [
    'a port that another container holds',
    pod('web', {}, { containers: ['a', 'main'].map((name) => ({ name, image: 'nginx:1.27' })) }),
    { type: 'container-port-taken', port: 80, holder: 'a' },
  ],
  [
    'a port that another Pod holds on the node',
    ['a', 'web'].map((name) => pod(name, {}, { hostNetwork: true, nodeName: 'node-1' })),
    { type: 'container-port-taken-on-node', holder: 'default/a' },
  ],
  [
    'a hook that does not end',
    pod('web', { lifecycle: { postStart: { exec: { command: ['sleep', '999'] } } } }),
    'container-hook-running',
  ],
  [
    'an init container that is a server',
    pod('web', {}, { initContainers: [{ name: 'init', image: 'nginx:1.27' }] }),
    { type: 'init-container-is-server', port: 80, via: ['init-container-unfinished'] },
  ],
])('the process of a simulated container shows %s', (_title, objects, expected) =>
  expectDiagnosis(simulated(objects, 85), 'Pod/web', expected),
)
