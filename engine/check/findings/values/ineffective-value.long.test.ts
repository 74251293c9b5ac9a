import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import {
  argoApplication,
  argoCd,
  chart,
  fluxCluster,
  fluxRelease,
  testRule,
  validating,
  withFiles,
  withFlags,
} from '../../../../tests/helpers/rule-cases.ts'

const configMap = (data) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n  fixed: a\n${data}\n`
const when = (condition, value) => `{{ if ${condition} }}\n  key: "{{ ${value} }}"\n{{ end }}`
const given = (data, defaults, values, more = {}) =>
  withFlags(withFiles(chart(configMap(data), defaults), { 'prod.yaml': values, ...more }), '--values', 'prod.yaml')

const BEHIND_PASSWORD = when('.Values.cache.password', '.Values.cache.existingSecret')
const CACHE = 'cache: {password: "", existingSecret: ""}'
const SECRET = 'cache: {existingSecret: login}'
const CACHE_CHART = chart(configMap(BEHIND_PASSWORD), CACHE)
const installedWith = (flags) =>
  validating({ ...CACHE_CHART.files, 'prod.yaml': SECRET, 'deploy.sh': `helm install web ./web -f prod.yaml ${flags}` })
const EITHER = `{{ if .Values.minAvailable }}\n  min: "{{ .Values.minAvailable }}"\n{{ else }}\n  max: "{{ .Values.maxUnavailable }}"\n{{ end }}`
const MONITOR = when('and .Values.metrics.enabled .Values.monitor.enabled', '.Values.monitor.interval')
const SWITCHES = 'metrics: {enabled: false}\nmonitor: {enabled: false, interval: 30s}'
const argoRelease = (name, values) =>
  argoApplication(
    name,
    { path: 'web', helm: { valueFiles: ['../common.yaml'], values } },
    { destination: { name: 'in-cluster', namespace: name } },
  )

const monitorWith = (template) => given(template, 'monitor: {path: /metrics, port: 80}', 'monitor: {path: /custom}')

const modes = (key) =>
  `{{ if .Values.cleanup.asJob }}\n  job: "{{ .Values.${key} }}"\n{{ else }}\n  sidecar: "{{ .Values.cleanup.memory }}"\n{{ end }}`
const MEMORIES = 'memory: 1Gi\njob: {size: 1Gi}\ncleanup: {asJob: false, memory: 1Gi}'
const AS_JOB = 'cleanup: {asJob: true, memory: 2Gi}'

testRule('ineffective-value', [
  [
    'a mode that reads the like-named key of another section',
    given(modes('memory'), MEMORIES, AS_JOB),
    'warning other-value-is-read at memory',
  ],
  ['a mode that reads a key of another name', given(modes('job.size'), MEMORIES, AS_JOB)],
  ['a mode whose other key is given too', given(modes('memory'), MEMORIES, `${AS_JOB}\nmemory: 3Gi`)],
  ['a mode that reads the same key', given(modes('cleanup.memory'), MEMORIES, AS_JOB)],
  [
    'a guard on a key that the chart does not define',
    monitorWith(when('.Values.monitor.telemetryPath', '.Values.monitor.path')),
    'warning needs-other-value at path',
  ],
  [
    'an undefined key that is named like a switch',
    monitorWith(when('.Values.monitor.usePath', '.Values.monitor.path')),
  ],
  [
    'an undefined key that guards several values',
    monitorWith(when('.Values.monitor.scrape', 'print .Values.monitor.path .Values.monitor.port')),
  ],
  ['a guard on another value', given(BEHIND_PASSWORD, CACHE, SECRET), 'warning needs-other-value at existingSecret'],
  ['--set', withFlags(CACHE_CHART, '--set', 'cache.existingSecret=login'), 'warning needs-other-value at apiVersion'],
  [
    'a HelmRelease',
    fluxCluster(CACHE_CHART.files, fluxRelease({ values: { cache: { existingSecret: 'login' } } })),
    'warning needs-other-value at existingSecret',
  ],
  [
    'a HelmRelease with further values in a Secret outside the input',
    fluxCluster(
      CACHE_CHART.files,
      fluxRelease({ values: { cache: { existingSecret: 'login' } }, valuesFrom: [{ kind: 'Secret', name: 'values' }] }),
    ),
  ],
  ['a command', installedWith(''), 'warning needs-other-value at existingSecret'],
  ['a command with further values that are not in the input', installedWith('-f secrets.yaml')],
  [
    'ci values',
    withFiles(CACHE_CHART, { 'web/ci/secret-values.yaml': SECRET }),
    'warning needs-other-value at existingSecret',
  ],
  [
    'a user whose password may come later',
    given(when('.Values.password', '.Values.user'), 'password: ""', 'user: shop'),
    'unconfirmed warning needs-other-value at user',
  ],
  [
    'another use that the user has turned off',
    given(
      BEHIND_PASSWORD + when('.Values.web', '.Values.cache.existingSecret'),
      `${CACHE}\nweb: true`,
      `${SECRET}\nweb: false`,
    ),
  ],
  ['both values', given(BEHIND_PASSWORD, CACHE, 'cache: {existingSecret: login, password: a}')],
  ['the default', given(BEHIND_PASSWORD, 'cache: {password: "", existingSecret: login}', SECRET)],
  ['a section that is off', given(BEHIND_PASSWORD, 'cache: {enabled: false, password: ""}', SECRET)],
  [
    'a guard that the user has emptied',
    given(BEHIND_PASSWORD, 'cache: {password: a}', 'cache: {existingSecret: login, password: ""}'),
  ],
  [
    'a switch with another name',
    given(when('.Values.useCache', '.Values.cache.existingSecret'), 'useCache: false', SECRET),
  ],
  ['another mode', given(when('eq .Values.type "NodePort"', '.Values.nodePort'), 'type: ClusterIP', 'nodePort: 30080')],
  [
    'a use through tpl, which only the render shows',
    given(
      `${BEHIND_PASSWORD}\n  text: {{ tpl .Values.text . }}`,
      `${CACHE}\ntext: "{{ .Values.cache.existingSecret }}"`,
      SECRET,
    ),
  ],
  [
    'a shared file, whose value reaches another release',
    argoCd(
      { ...CACHE_CHART.files, 'common.yaml': SECRET },
      argoRelease('a', ''),
      argoRelease('b', 'cache: {password: a}'),
    ),
  ],

  [
    'a default that takes precedence',
    given(EITHER, 'minAvailable: 1', 'maxUnavailable: 2'),
    'warning overridden-by-default at maxUnavailable',
  ],
  ['a removed default', given(EITHER, 'minAvailable: 1', '{maxUnavailable: 2, minAvailable: null}')],
  ['a given value that takes precedence', given(EITHER, '', '{maxUnavailable: 2, minAvailable: 1}')],

  [
    'a switch that needs another switch',
    given(MONITOR, SWITCHES, 'monitor: {enabled: true, interval: 5s}'),
    'warning needs-other-value at enabled',
  ],
  [
    'a switch that the user has turned off',
    given(MONITOR, SWITCHES, '{monitor: {enabled: true}, metrics: {enabled: false}}'),
  ],
  [
    'a part of the feature that is off',
    given(
      when('.Values.metrics.push', '.Values.metrics.url'),
      'metrics: {push: false}',
      'metrics: {enabled: true, url: a}',
    ),
  ],
  ['a setting of a feature that is off', given(MONITOR, SWITCHES, 'monitor: {interval: 5s}')],

  [
    'false with a fallback',
    given('  key: "{{ .Values.tls | default true }}"', '', 'tls: false'),
    'warning taken-for-unset at tls',
  ],
  ['false as the fallback', given('  key: "{{ .Values.tls | default false }}"', '', 'tls: false')],
  [
    '0 with a fallback',
    given('  key: "{{ .Values.count | default 1 }}"', 'count: 3', 'count: 0'),
    'warning taken-for-unset at count',
  ],
  ['0 as the fallback', given('  key: "{{ .Values.count | default 0 }}"', 'count: 3', 'count: 0')],
  [
    '0 replicas behind if',
    given('{{ if .Values.count }}\n  replicas: "{{ .Values.count }}"\n{{ end }}', '', 'count: 0'),
    'warning taken-for-unset at count',
  ],
  ['0 that turns something off', given(when('.Values.port', '.Values.port'), 'port: 80', 'port: 0')],

  [
    'a value that only the notes print',
    given('', 'port: 80', 'port: 8080', { 'web/templates/NOTES.txt': '{{ .Values.port }}' }),
    'warning only-in-notes at port',
  ],
  [
    'a switch for the notes',
    given('', 'printNotes: false', 'printNotes: true', {
      'web/templates/NOTES.txt': '{{ if .Values.printNotes }}a{{ end }}',
    }),
  ],
])

test('a value that has no effect is not shown', async () => {
  const { files, args } = given(when('.Values.user', '.Values.password'), 'user: ""', 'password: correct-horse')
  const text = JSON.stringify(await checkFiles(files, ...args))
  expect(text).toContain('ineffective-value')
  expect(text).not.toContain('correct-horse')
})
