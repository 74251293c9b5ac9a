/** The lints for a reference to a variable that nothing expands. */

import {
  env,
  execHook,
  execProbe,
  FROM_SETTINGS,
  FROM_UNKNOWN,
  withContainer,
} from '../../../../../tests/helpers/container-cases.ts'
import { manifests, testRule } from '../../../../../tests/helpers/rule-cases.ts'
import { configMap, container, pod } from '../../fixtures.ts'

const REGION = env({ REGION: 'north' })
const BRACED = `\${REGION}`
const ARGS = { args: [`--region=${BRACED}`] }
const withRegion = (main) => withContainer({ ...REGION, ...main })
const urlWith = (reference, more = {}) =>
  withContainer(env({ REGION: 'north', URL: `https://${reference}.example.com`, ...more }))
const NODE = env({ NODE: { fieldRef: { fieldPath: 'spec.nodeName' } } })

testRule('unexpanded-variable', [
  ['an argument', withRegion(ARGS), 'warning at region'],
  ['a name without braces', withRegion({ command: ['shop', '$REGION'] }), 'warning at REGION'],
  ['the variable of a Service', withContainer({ args: ['--db=$DB_SERVICE_HOST'] }), 'warning at db'],
  ["the kubelet's form", withRegion({ args: ['--region=$(REGION)'] })],
  ['a shell', withRegion({ command: ['sh', '-c', `shop ${BRACED}`] })],
  ['a shell behind a wrapper', withRegion({ command: ['tini', '--', 'bash', '-c', BRACED] })],
  ['an entrypoint that is a shell', withRegion({ args: ['-c', BRACED] })],
  [
    'a script, which may evaluate its arguments',
    withRegion({ command: ['/start.sh'], ...ARGS }),
    'unconfirmed warning at region',
  ],
  ['a program that expands it', withRegion({ command: ['java', '-jar', 'shop.jar'], ...ARGS })],
  ['a placeholder that is no variable of the container', withContainer(ARGS)],
  [
    'a name that an unknown Secret may define',
    withContainer({ ...ARGS, ...FROM_UNKNOWN }),
    'unconfirmed warning at region',
  ],
  ['a dollar sign in a password', withContainer({ args: ['--password=pa$SWORD'], ...FROM_UNKNOWN })],
  ['a template for envsubst', withContainer({ ...ARGS, ...env({ REGION: BRACED }) })],
  ['a probe', withRegion(execProbe('check', '$REGION')), 'warning at REGION'],
  [
    'a probe that needs no login',
    withRegion(execProbe('pg_isready', '-U', '$REGION')),
    'unconfirmed warning at REGION',
  ],
  [
    'a search path that few images set',
    withContainer(env({ PYTHONPATH: '$PYTHONPATH:/app' })),
    'unconfirmed warning at value',
  ],
  ['a hook', withRegion(execHook('leave', '$REGION')), 'warning at REGION'],
  [
    'the path of a probe',
    withRegion({ livenessProbe: { httpGet: { port: 80, path: '/$(REGION)/live' } } }),
    'warning at httpGet',
  ],
  ['a variable', urlWith(BRACED), 'warning at value'],
  ['a variable of Spring Boot', urlWith(BRACED, { SPRING_PROFILES_ACTIVE: 'prod' })],
  ['options that a script evaluates', withContainer(env({ REGION: 'north', SHOP_OPTS: '-r$REGION' }))],
  ['a search path that extends itself', withContainer(env({ PATH: '$PATH:/opt/bin' })), 'warning at value'],
  [
    'a reference in a ConfigMap',
    withContainer(FROM_SETTINGS, configMap({ REGION: 'north', URL: 'https://$(REGION).example.com' })),
    'warning at URL',
  ],
])

testRule('undefined-variable', [
  ['a variable that is defined before', urlWith('$(REGION)')],
  ['a variable that is defined later', urlWith('$(ZONE)', { ZONE: 'a' }), 'warning at value'],
  ['a misspelt name', withRegion({ args: ['--region=$(REGOIN)'] }), 'warning at region'],
  ['a name like no other', withRegion({ args: ['--build=$(BUILD_ID)'] }), 'unconfirmed warning at build'],
  ['an escaped reference', withRegion({ args: ['--region=$$(REGOIN)'] })],
  ['a name that an unknown Secret may define', withRegion({ args: ['$(REGOIN)'], ...FROM_UNKNOWN })],
  ['a key of a ConfigMap', withContainer({ args: ['$(REGION)'], ...FROM_SETTINGS }, configMap({ REGION: 'north' }))],
  ['the variable of a Service', withContainer({ args: ['$(DB_SERVICE_HOST)'] })],
  ['a command of a script', withContainer({ command: ['sh', '-c', 'echo $(date)'] })],
  ['the host name', withContainer({ args: ['--id=$(HOSTNAME)'] }), 'warning at id'],
  [
    'a variable of another container',
    manifests(pod(REGION, { initContainers: [container({ name: 'init', args: ['$(REGION)'] })] })),
    'warning at REGION',
  ],
  ['a literal value in a probe', withRegion(execProbe('check', '$(REGION)'))],
  ['valueFrom in a probe', withContainer({ ...NODE, ...execProbe('check', '$(NODE)') }), 'warning at NODE'],
  [
    'a probe that needs no login',
    withContainer({ ...NODE, ...execProbe('pg_isready', '-U', '$(NODE)') }),
    'unconfirmed warning at NODE',
  ],
  ['a hook', withRegion(execHook('sh', '-c', 'leave $(REGION)')), 'warning at leave'],
])
