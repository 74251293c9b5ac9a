import { describe, expect, test } from 'vitest'
import { NO_SCHEMAS } from '../../load/crds/sources.ts'
import '../../../parts/index.ts'
import { bundledKinds } from '../../knowledge/operator-schemas.ts'
import { configMap, deployment, load } from '../../load/discovery/fixtures.ts'
import { ignoredValueCandidates } from '../../load/unused-values/ignored-values.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { evaluatorOf } from './evaluator.ts'

const schemasOf = () => ({ ...NO_SCHEMAS, bundled: bundledKinds })

function judgeFor(values, templates, isStatic = true) {
  const files = Object.entries(templates).map(([name, text]) => [`web/templates/${name}.yaml`, text])
  const [application] = load({
    'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'web/values.yaml': values,
    'web/templates/base.yaml': configMap('base'),
    ...Object.fromEntries(files),
  }).applications
  const options = { environment: { config: DEFAULT_CONFIG, existing: [] }, seed: 1, isStatic, schemasOf }
  const renderer = application.release.renderer()
  return { ...evaluatorOf(application, renderer, options), renderer }
}

const candidateOf = (values, more = {}) => ({
  overrides: Object.entries(values).map(([path, value]) => ({
    path: path.split('.'),
    value,
    origin: typeof value === 'boolean' ? 'switch' : 'generated',
    provenance: typeof value === 'boolean' ? 'switch' : 'typed',
    ...more,
  })),
})

/** Each failure as `who severity rule`. */
const blame = (evaluator, candidate) =>
  evaluator.failuresOf(candidate).failures.map((failure) => {
    const { severity, rule } = failure.finding
    return `${evaluator.gradeOf(candidate, failure) === 'bug' ? 'chart' : 'values'} ${severity} ${rule}`
  })

const when = (condition, text) => `{{ if ${condition} }}\n${text}\n{{ end }}`
const service = (name, spec = 'ports: [{port: 80}]') =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\nspec: {${spec}}`
const web = (more) => deployment('web', 'example.com/web:1', more)
const secret = (name) => `apiVersion: v1\nkind: Secret\nmetadata: {name: ${name}}\nstringData: {a: b}`
const ON = '.Values.a.enabled'
const CRD = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Thing, plural: things}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}}}}}`

describe('a switch', () => {
  test.each([
    ['a nil pointer', '{{ .Values.b.c }}', 'chart error helm-render'],
    ['invalid YAML', 'a: b\n  c: d', 'chart error helm-render'],
    ['an unknown field', service('s', 'ports: [{port: 80}], typ: x'), 'chart error invalid-manifest'],
    ['a boolean without quotes', configMap('c', `{a: {{ ${ON} }} }`), 'chart error invalid-manifest'],
    ['a second object of a name', configMap('base', '{a: b}'), 'chart error duplicate-object'],
    ['a missing ConfigMap', web('envFrom: [{configMapRef: {name: gone}}]'), 'chart warning missing-object'],
    ['a missing Secret of the release', web('envFrom: [{secretRef: {name: web-a}}]'), 'chart warning missing-object'],
    [
      'an invalid custom resource',
      `${CRD}\n---\n{apiVersion: example.com/v1, kind: Thing, metadata: {name: t}, size: big}`,
      'chart error invalid-manifest',
    ],
    [
      'a lint about correctness',
      `${web()}\n---\n${service('s', 'selector: {app: web}, ports: [{port: 80, targetPort: http}]')}`,
      'chart warning unknown-port-name',
    ],
    [
      'a node port that is taken',
      ['s', 't'].map((name) => service(name, 'type: NodePort, ports: [{port: 80, nodePort: 30080}]')).join('\n---\n'),
      'chart error invalid-manifest',
    ],
    [
      'a blank companion',
      service('s', 'type: ExternalName, externalName: "{{ .Values.a.host }}"'),
      'values error invalid-manifest',
    ],
    ['a refusal', '{{ required "set a.host" .Values.a.host }}', undefined],
    ['advice', deployment('web', 'nginx:latest', 'securityContext: {privileged: true}'), undefined],
  ])('that leads to %s', (_, template, expected) => {
    const evaluator = judgeFor('a: {enabled: false, host: ""}', { a: when(ON, template) })
    expect(blame(evaluator, candidateOf({ 'a.enabled': true }))).toEqual(expected ? [expected] : [])
  })

  test('that turns off an object leaves it to the user, but one that turns off a feature does not', () => {
    const evaluator = judgeFor('{secret: {create: true}, auth: {enabled: true}}', {
      a: web('envFrom: [{secretRef: {name: web}}]'),
      b: when('and .Values.secret.create .Values.auth.enabled', secret('web')),
    })
    expect(blame(evaluator, candidateOf({ 'secret.create': false }))).toEqual(['values warning missing-object'])
    expect(blame(evaluator, candidateOf({ 'auth.enabled': false }))).toEqual(['chart warning missing-object'])
  })
})

test("what the user's own values have is no failure, and a key survives a change of names", () => {
  const evaluator = judgeFor('{more: false, fullnameOverride: web}', {
    a: service('{{ .Values.fullnameOverride }} ', 'ports: [{port: 0}]'),
    b: when('.Values.more', service('{{ .Values.fullnameOverride }}-b', 'ports: [{port: 0}]')),
  })
  const keys = (values) => evaluator.failuresOf(candidateOf(values)).failures.map(({ key }) => key)
  expect(keys({ fullnameOverride: 'other' })).toEqual([])
  expect(keys({ more: true })).not.toEqual([])
  expect(keys({ more: true, fullnameOverride: 'other' })).toEqual(keys({ more: true }))
})

describe('a generated value', () => {
  const block = (indent) =>
    `env:\n        - {name: A}\n        {{- with .Values.v }}{{ toYaml . | nindent ${indent} }}{{ end }}`
  test.each([
    ['is rejected verbatim', web(block(8)), [{ nam: 'x' }], 'values'],
    ['has the wrong shape', web(block(8)), 'x', 'values'],
    ['is indented wrongly', web(block(4)), [{ name: 'B' }], 'chart'],
    ['names an object', web('envFrom: [{configMapRef: {name: {{ .Values.v | default "base" }} }}]'), 'mine', 'values'],
    ['is an incomplete item', web('ports: {{ toJson .Values.v }}'), [{ name: 'x' }], 'values'],
    ['needs quotes', configMap('a', '\n  a: {{ .Values.v | default "a" }}'), 'a: b', 'chart'],
    [
      'is invalid even in quotes',
      `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: s\n  labels:\n    a: {{ .Values.v | default "a" }}`,
      'a: b',
      'values',
    ],
    ['lacks a field', '{{ range .Values.v }}{{ .a.b }}{{ end }}', [{ name: 'x' }], 'values'],
    ['hides the root context', '{{ range .Values.v }}{{ .Values.a }}{{ end }}', [{ name: 'x' }], 'chart'],
  ])('that %s', (_, template, value, expected) => {
    const blamed = blame(judgeFor('v:', { a: template }), candidateOf({ v: value }))
    expect([...new Set(blamed.map((one) => one.split(' ')[0]))]).toEqual([expected])
  })

  test('is to blame if an alternative works', () => {
    const evaluator = judgeFor('v: a', { a: service('web-{{ .Values.v }} ') })
    expect(blame(evaluator, candidateOf({ v: 'x/y' }, { alternatives: ['b'] }))).toEqual([
      'values error invalid-manifest',
    ])
  })
})

describe('the values are to blame for', () => {
  const pod = (spec, container = '') =>
    `apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec: {containers: [{name: c, image: a, ${container}}], ${spec}}`
  const probed = (port, served) =>
    web(
      `ports: [{containerPort: ${served} }]\n        readinessProbe: {tcpSocket: {port: ${served} }}\n        livenessProbe: {httpGet: {port: ${port} }}`,
    )
  const monitor = (field) =>
    `apiVersion: monitoring.coreos.com/v1\nkind: PodMonitor\nmetadata: {name: m}\nspec: {selector: {}, ${field}}\n---\n${web()}`
  const policy =
    'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: np}\nspec: {podSelector: {matchLabels: {app: web}}}'
  const usesSecret = (key) =>
    when(ON, web(`envFrom: [{secretRef: {name: {{ .Values.a.${key} | default "web-tls" }} }}]`))
  const ENABLED = { 'a.enabled': true }
  const blamed = (values, template, overrides) => [
    ...new Set(blame(judgeFor(values, { a: template }), candidateOf(overrides)).map((one) => one.split(' ')[0])),
  ]

  test.each([
    ['a made-up probe port', 'probe: {port: 80}', probed('{{ .Values.probe.port }}', 80), { 'probe.port': 81 }],
    ['the Secret of a switch', 'a: {enabled: false, secretName: web-tls}', usesSecret('secretName'), ENABLED],
    ['a companion that is null', 'a: {enabled: false, cert: null}', usesSecret('cert'), ENABLED],
    [
      'a key that the template writes',
      'v: {}',
      configMap('a', '\n  os: a\n  {{ with .Values.v }}{{ toYaml . }}{{ end }}'),
      { v: { os: 'b' } },
    ],
    [
      'two alternatives',
      '{min: "", a: {min: ""}}',
      configMap('a', '\n  {{ with .Values.min }}min: a{{ end }}\n  {{ with .Values.a.min }}min: b{{ end }}'),
      { min: 'x', 'a.min': 'y' },
    ],
    [
      'a conflict with a default',
      's: {privileged: false, allowPrivilegeEscalation: false}',
      web('securityContext: {{ toJson .Values.s }}'),
      { 's.privileged': true },
    ],
    [
      'a conflict of two overrides',
      '{hostNetwork: false, sysctls: {}}',
      pod(
        'hostNetwork: {{ .Values.hostNetwork }}, securityContext: {sysctls: [{{ range $k, $v := .Values.sysctls }}{name: {{ $k }}, value: "1"}{{ end }}]}',
      ),
      { hostNetwork: true, sysctls: { 'net.core.somaxconn': '1' } },
    ],
    ['a long prefix', 'v: b', web('ports: [{containerPort: 80, name: {{ .Values.v }}-8080-tcp}]'), { v: 'extra-414' }],
    [
      'the policy of a removed workload',
      '{a: {enabled: false}, external: false}',
      `${when('not .Values.external', web())}\n---\n${deployment('other', 'example.com/a:1')}\n---\n${when(ON, policy)}`,
      { ...ENABLED, external: true },
    ],
    [
      'the volume of a feature that is off',
      '{a: {enabled: false, name: v}, proxy: false}',
      when(
        ON,
        pod(
          'volumes: [{name: v, secret: {secretName: s}}]',
          '{{ if .Values.proxy }}volumeMounts: [{name: {{ .Values.a.name }}, mountPath: /v}]{{ end }}',
        ),
      ),
      ENABLED,
    ],
    [
      'an object with its own namespace',
      '{namespaceOverride: "", scopedNamespace: ""}',
      ['namespaceOverride', 'scopedNamespace']
        .map((key, index) => configMap(`c${index}, namespace: {{ .Values.${key} | default "default" }} `))
        .join('\n---\n')
        .concat('\n'),
      { namespaceOverride: 'other' },
    ],
    [
      'a policy without its ingress rules',
      'policy: {ingress: true}',
      [
        web('ports: [{containerPort: 80}, {containerPort: 81}]'),
        service('web', 'selector: {app: web}, ports: [{port: 80}]'),
        'apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: i}\nspec: {defaultBackend: {service: {name: web, port: {number: 80}}}}',
        policy.replace(/}$/, ', ingress: [{ports: [{port: {{ ternary 80 81 .Values.policy.ingress }} }]}]}'),
      ].join('\n---\n'),
      { 'policy.ingress': false },
    ],
    [
      'true for a number',
      'n1: false',
      when('.Values.n1', web().replace('replicas: 1', 'replicas: {{ .Values.n1 }}')),
      { n1: true },
    ],
    ['a subchart that is absent', 'a: {enabled: false}', when(ON, '{{ include "a.fullname" . }}'), ENABLED],
    ['a list that is too short', 'v: []', '{{ with .Values.v }}{{ index . 2 }}{{ end }}', { v: ['a'] }],
    ['a field that may be new', 'a: {enabled: false}', when(ON, monitor('brandNew: 1')), ENABLED],
    [
      'a made-up field of a custom resource',
      'v: {}',
      monitor('{{ range $k, $v := .Values.v }}{{ $k }}: a{{ end }}'),
      { v: { joblabel: 'a' } },
    ],
  ])('%s', (name, values, template, overrides) => {
    const file = name.includes('namespace') ? 'base' : 'a'
    const verdicts = blame(judgeFor(values, { [file]: template }), candidateOf(overrides))
    expect([...new Set(verdicts.map((one) => one.split(' ')[0]))]).toEqual(['values'])
  })

  test.each([
    ['a probe that keeps the old port', 'port: 80', probed(80, '{{ .Values.port }}'), { port: 81 }],
    [
      'a Secret that existingSecret replaces',
      'a: {enabled: false, existingSecretName: ""}',
      usesSecret('existingSecretName'),
      ENABLED,
    ],
    [
      'a loop without a dash',
      'v: []',
      configMap('a', '\n{{- range .Values.v }}\n  os: {{ .os }}{{ end }}'),
      { v: [{ os: 'a' }, { os: 'b' }] },
    ],
    ['a misspelt field', 'a: {enabled: false}', when(ON, monitor('joblabel: a')), ENABLED],
  ])('nothing in %s', (_, values, template, overrides) => {
    expect(blamed(values, template, overrides)).toEqual(['chart'])
  })
})

describe('namespaceOverride', () => {
  const moved = (text) =>
    text.replace(/metadata: \{/, 'metadata: {namespace: {{ .Values.namespaceOverride | default "default" }}, ')
  const findings = (templates) =>
    judgeFor('namespaceOverride: ""', { base: moved(service('db')), ...templates })
      .failuresOf(candidateOf({ namespaceOverride: 'other' }))
      .failures.map(({ finding }) => `${finding.object}: ${finding.message}`)

  test('must move every object', () => {
    expect(findings({ a: moved(configMap('a')) })).toEqual([])
    expect(findings({ a: configMap('a') })).toEqual([
      'ConfigMap default/a: it stays in namespace "default", although namespaceOverride moves other objects of the chart to "other"',
    ])
  })

  test('must move every reference', () => {
    expect(findings({ a: moved(configMap('a', '{url: "db.{{ .Release.Namespace }}.svc"}')) })).toContain(
      'ConfigMap other/a: data.url still refers to namespace "default", although namespaceOverride moves its target to "other"',
    )
  })
})

test('a long release name makes a name invalid, or two names equal', () => {
  const cut = (suffix) =>
    configMap(`{{ printf "%s-configuration-${suffix}" .Release.Name | trunc 63 }} `, `{a: ${suffix}}`)
  const evaluator = judgeFor('', { a: service('{{ .Release.Name }}-metrics-server'), b: cut('b'), c: cut('c') })
  expect(blame(evaluator, { overrides: [], releaseName: 'r'.repeat(53) })).toEqual([
    'chart error duplicate-object',
    'chart error invalid-manifest',
  ])
})

test('what follows from two equal names is no failure of its own', () => {
  const cut = (app) =>
    deployment(app).replace(
      `name: ${app}`,
      `name: {{ printf "%s-component-${app}" .Release.Name | trunc 63 | trimSuffix "-" }} `,
    )
  const evaluator = judgeFor('', {
    a: cut('a'),
    b: cut('b'),
    c: service('b', 'selector: {app: b}, ports: [{port: 80}]'),
  })
  expect(blame(evaluator, { overrides: [], releaseName: 'r'.repeat(53) })).toEqual(['chart error duplicate-object'])
})

test('a new workload is simulated once, and not with --static', () => {
  const templates = { a: when(ON, deployment('web', 'busybox:1.36', 'command: [sh, -c, "exit 1"]')) }
  const evaluator = judgeFor('{a: {enabled: false}}', templates, false)
  const verdicts = [{ b: true }, { 'a.enabled': true }, { 'a.enabled': true, b: true }].map((values) =>
    evaluator.failuresOf(candidateOf(values)),
  )
  expect(
    verdicts.map(({ isSimulated, failures }) => [isSimulated, failures.map(({ finding }) => finding.rule)]),
  ).toEqual([
    [false, []],
    [true, ['not-ready']],
    [false, ['not-ready']],
  ])
  expect(blame(judgeFor('{a: {enabled: false}}', templates), candidateOf({ 'a.enabled': true }))).toEqual([])
})

describe('a documented value', () => {
  const messages = (values, templates) => {
    const evaluator = judgeFor(values, templates)
    return ignoredValueCandidates(evaluator.renderer)
      .flatMap((candidate) => evaluator.failuresOf(candidate).failures)
      .map(({ finding }) => `${finding.place.line} ${finding.message}`)
  }

  test('that no template reads is reported, unless the chart says why', () => {
    const values = 'a:\n  enabled: false\n  port: 1\n  # Deprecated.\n  old: 1\nb: &b 1\nc: *b\nglobal: {d: 1}'
    expect(messages(values, { a: when(ON, configMap('a', '{c: "{{ .Values.c }}"}')) })).toEqual([
      '3 a.port is ignored: no template reads it',
    ])
  })

  test('for the version, for generated CRDs or for a missing dependency is not reported', () => {
    const values = '{kubeVersionOverride: "", crds: {keep: true}, sdk-server: {enabled: false, port: 1}, size: 1}'
    expect(messages(values, {})).toEqual(['1 size is ignored: no template reads it'])
  })

  test('that is tested while another is written is reported', () => {
    const template = configMap('a', '{ {{ if .Values.a.note }}note: "{{ .Values.b.note }}"{{ end }} }')
    expect(messages('a: {note: ""}\nb: {note: ""}', { a: template })).toEqual([
      '1 a.note is ignored: templates/a.yaml:4 tests it, and then writes b.note',
    ])
  })

  test('that only one of two alternative templates reads is reported', () => {
    const data = (last) => ['a', 'b', 'c'].map((key) => `\n  ${key}: "{{ .Values.p.${key} }}"`).join('') + last
    const templates = {
      a: when('.Values.other', configMap('a', data('\n  d: "{{ .Values.p.d }}"'))),
      b: when('not .Values.other', configMap('a', data('\n  d: fixed'))),
    }
    expect(messages('other: false\np: {a: x, b: x, c: x, d: x}', templates)).toEqual([
      '2 p.d is ignored: templates/a.yaml reads it, but templates/b.yaml, which writes the values beside it, does not',
    ])
  })
})
