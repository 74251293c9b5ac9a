import { expect } from 'vitest'
import {
  deployment,
  forkWith,
  SLEEPER,
  statefulSet,
  testAnswers,
  webCluster,
} from '../../../tests/diagnosis/answers.ts'
import { manifest, script, writing } from '../../../tests/diagnosis/reports.ts'

const hook = (event, container = script('true')) => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'migrate', annotations: { 'helm.sh/hook': event } },
  spec: {
    backoffLimit: 0,
    template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', ...container }] } },
  },
})
const template = (name, object) => writing(`chart/templates/${name}.yaml`, object)
const start = forkWith(
  webCluster(),
  'mkdir -p chart/templates',
  writing('chart/Chart.yaml', 'apiVersion: v2\nname: chart\nversion: 1.0.0'),
  template('settings', manifest('v1', 'ConfigMap', 'settings', {})),
)
const INSTALL = 'helm install shop ./chart'
const WAIT = '--wait --timeout 100s'
const BROKEN = template('api', deployment('api', { image: 'ngnix' }))
const WAITING = template(
  'api',
  deployment('api', { ...SLEEPER, readinessProbe: { exec: { command: ['false'] }, periodSeconds: 2 } }),
)

testAnswers(start, [
  ['a misspelt release', [INSTALL], 'helm status shpo', { what: 'release', similar: 'shop', choices: ['shop'] }],
  ['helm get names the release later', [INSTALL], 'helm get values shpo', { typed: 'shpo' }],
  [
    'a release in another namespace',
    [INSTALL],
    'helm -n shop status shop',
    { kind: 'Helm release', namespace: 'shop', near: { namespace: 'default' } },
  ],
  ['the namespace may be joined to its flag', [], 'helm status --namespace=shop x', { typed: 'x', owner: 'shop' }],
  ['an upgrade of no release', [], 'helm upgrade shop ./chart', { misuse: 'helm-not-installed' }],
  ['an upgrade of a misspelt release', [INSTALL], 'helm upgrade shpo ./chart', { similar: 'shop' }],
  ['a flag before the name hides which word that is', [], 'helm status -o json x', 'unknown'],
  ['a name that is in use', [INSTALL], INSTALL, { misuse: 'helm-name-in-use' }],
  [
    'a name that a kept history holds',
    [INSTALL, 'helm uninstall shop --keep-history'],
    INSTALL,
    'helm-release-uninstalled',
  ],
  ['a missing value', [template('a', 'a: {{ .Values.a.b }}')], INSTALL, { misuse: 'helm-nil-value' }],
  [
    'a missing value with reused values',
    [INSTALL, template('a', 'a: {{ .Values.a.b }}')],
    'helm upgrade shop ./chart --reuse-values',
    { misuse: 'helm-reused-values' },
  ],
  [
    'an installation that still runs',
    [BROKEN, `${INSTALL} --wait &`, 3],
    'helm upgrade shop ./chart',
    { type: 'helm-release-pending', status: 'pending-install', deployed: undefined },
  ],
  [
    'an upgrade that still runs',
    [INSTALL, BROKEN, 'helm upgrade shop ./chart --wait &', 3],
    'helm upgrade shop ./chart',
    { type: 'helm-release-pending', revision: 2, deployed: 1 },
  ],
  [
    'a wait leads to the fault of the object',
    [BROKEN],
    `${INSTALL} ${WAIT}`,
    { type: 'image-not-found', via: expect.arrayContaining(['command-wait-failed']) },
  ],
  [
    'a release that was rolled back',
    [BROKEN],
    `${INSTALL} ${WAIT} --rollback-on-failure`,
    { misuse: 'helm-rolled-back', value: 'Deployment/api' },
  ],
  [
    'a hook that waits for the Pods that wait for it',
    [WAITING, template('hook', hook('post-install'))],
    `${INSTALL} ${WAIT}`,
    { type: 'helm-hooks-delayed', event: 'post-install', hooks: ['Job/migrate'] },
  ],
  [
    'the same in an upgrade',
    [INSTALL, WAITING, template('hook', hook('post-upgrade'))],
    `helm upgrade shop ./chart ${WAIT}`,
    { event: 'post-upgrade' },
  ],
  [
    'a hook for another event is not delayed',
    [WAITING, template('hook', hook('post-upgrade'))],
    `${INSTALL} ${WAIT}`,
    'probe-command-fails',
  ],
  [
    'a hook cannot provide an image',
    [BROKEN, template('hook', hook('post-install'))],
    `${INSTALL} ${WAIT}`,
    'image-not-found',
  ],
  [
    'the immutable field of a StatefulSet is found in the failed revision',
    [template('db', statefulSet('db')), INSTALL, template('db', statefulSet('db', {}, { serviceName: 'peers' }))],
    'helm upgrade shop ./chart',
    { type: 'field-immutable', path: 'spec.serviceName' },
  ],
])
