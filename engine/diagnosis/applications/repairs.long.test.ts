import { expect, test } from 'vitest'
import { expectProvenCauses } from '../../../tests/diagnosis/expected-causes.ts'
import { configMap, pod, service } from '../../../tests/diagnosis/manifests.ts'
import { script } from '../../../tests/diagnosis/reports.ts'
import { inquiryIn, objectIn, simulated } from '../../../tests/diagnosis/worlds.ts'
import { programOf } from './program.ts'
import { awaitedRestartLink, secondsUntilRestart } from './repairs.ts'

const failing = (line, container = {}, spec = {}) => pod('app', { ...script(`${line}; exit 1`), ...container }, spec)
const WEB = [pod('web'), service('web', 80)]
const SETTINGS = configMap('settings', { MODE: 'turbo' })
const INHERITS = { envFrom: [{ configMapRef: { name: 'settings' } }] }
const UNKNOWN_HOST = failing(`echo "bad address 'web'"`)
const FORBIDDEN = failing(
  `echo 'pods is forbidden: User "system:serviceaccount:default:default" cannot list resource "pods" in API group "" in the namespace "default"'`,
)
const changed = (kind, name) => ({ type: 'container-awaits-restart', changed: { kind, name } })

test.each([
  ['its Service has been created', [pod('web'), UNKNOWN_HOST], [service('web', 80)], changed('Service', 'web')],
  [
    'its Service has got a ready Pod',
    [service('web', 80), UNKNOWN_HOST],
    [pod('web', script('httpd -f -p 80')), 5],
    changed('Service', 'web'),
  ],
  [
    'a Service in its settings has been created',
    [pod('web'), failing('true http://web; echo Connection refused')],
    [service('web', 80)],
    changed('Service', 'web'),
  ],
  ['its Service has been created without Pods', [UNKNOWN_HOST], [service('web', 80)], []],
  ['its Service worked all along', [...WEB, UNKNOWN_HOST], [], []],
  ['its Service is still missing', [UNKNOWN_HOST], [], []],
  [
    'its ConfigMap has changed',
    [SETTINGS, failing('true', INHERITS)],
    [configMap('settings', { MODE: 'safe' })],
    changed('ConfigMap', 'settings'),
  ],
  [
    'its ConfigMap has got the missing variable',
    [configMap('settings'), failing('echo MODE is not set', INHERITS)],
    [SETTINGS],
    changed('ConfigMap', 'settings'),
  ],
  ['its ConfigMap is unchanged', [SETTINGS, failing('true', INHERITS)], [], []],
  [
    'its ConfigMap has changed, but it never restarts',
    [SETTINGS, failing('true', INHERITS, { restartPolicy: 'Never' })],
    [configMap('settings', { MODE: 'safe' })],
    [],
  ],
  [
    'its request is allowed now',
    [FORBIDDEN],
    ['kubectl create rolebinding view --clusterrole=view --serviceaccount=default:default'],
    { type: 'container-awaits-restart', changed: undefined },
  ],
  ['its request is still forbidden', [FORBIDDEN], [], []],
])(
  'a failed container only awaits its restart if what it lacked has changed: %s',
  (_title, objects, later, expected) => {
    const world = simulated(objects, 60, ...later, 4)
    expectProvenCauses(
      world,
      awaitedRestartLink(inquiryIn(world), programOf(world, objectIn(world, 'Pod/app'), 'main')),
      expected,
    )
  },
)

test('the time until the restart counts down in seconds', () => {
  const secondsAfter = (...steps) => {
    const world = simulated([UNKNOWN_HOST], 60, ...steps)
    return secondsUntilRestart(programOf(world, objectIn(world, 'Pod/app'), 'main'))
  }
  expect(secondsAfter() - secondsAfter(3)).toBe(3)
})
