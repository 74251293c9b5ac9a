/**
 * Two repositories, for Flux and for Argo CD, whose applications depend on each other in many ways. Each file lists its versions, of which
 * the first is valid. Most other versions break a different application than their own.
 */
import { argoApplication, fluxKustomization, type Part, REMOTE } from './repositories.ts'

export const SECRET_VALUE = 'correct-horse-4711'

const object = (apiVersion, kind, name, rest = '') =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, namespace: default}\n${rest}\n`

const deployment = (name, container = '', label = name) =>
  object(
    'apps/v1',
    'Deployment',
    name,
    `spec:
  selector: {matchLabels: {app: ${label}}}
  template:
    metadata: {labels: {app: ${label}}}
    spec:
      containers: [{name: main, image: 'registry.example.com/${name}:1.0', ${container}}]`,
  )

const configMap = (name, data) => object('v1', 'ConfigMap', name, `data: {${data}}`)

const service = (name, port) => object('v1', 'Service', name, `spec: {selector: {app: api}, ports: [{port: ${port}}]}`)

const ingress = (name, host) =>
  object(
    'networking.k8s.io/v1',
    'Ingress',
    name,
    `spec: {rules: [{host: ${host}, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}]}}]}`,
  )

const crd = (version, type) => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.acme.io}
spec:
  group: acme.io
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
  - {name: ${version}, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: ${type}}}}}}
`

const QUOTA = object('v1', 'ResourceQuota', 'pods', `spec: {hard: {requests.cpu: '1'}}`)
const DENY_ALL = object('networking.k8s.io/v1', 'NetworkPolicy', 'deny', 'spec: {podSelector: {}, ingress: []}')

const chart = (name: string, files: Part): Part =>
  Object.fromEntries(
    Object.entries({ 'Chart.yaml': [`{apiVersion: v2, name: ${name}, version: 1.0.0}`], ...files }).map(
      ([path, versions]) => [`apps/${name}/${path}`, versions],
    ),
  )

const kustomization = (name: string, versions: readonly string[]): Part => ({
  [`apps/${name}/kustomization.yaml`]: ['resources: [all.yaml]\n', 'resources: [all.yaml]\nnamePrefix: new-\n'],
  [`apps/${name}/all.yaml`]: versions,
})

export const ENVIRONMENTS = ['base', 'production']

const valuesFiles = (...versions: readonly string[]): Part =>
  Object.fromEntries(ENVIRONMENTS.map((environment) => [`values-${environment}.yaml`, versions]))

const USES_SETTINGS = `env: [{name: MODE, valueFrom: {configMapKeyRef: {name: settings, key: mode}}}, {name: API_URL, value: 'http://api:80'}]`

const CHARTS = ['settings', 'web', 'widget']
const KUSTOMIZATIONS = ['api', 'operator', 'policies', 'vault']

const APPLICATIONS: Part = {
  ...kustomization('api', [
    [deployment('api', 'ports: [{containerPort: 80}]'), service('api', 80), ingress('api', 'api.example.com')].join(
      '---\n',
    ),
    [deployment('api', 'ports: [{containerPort: 81}]'), service('api', 81)].join('---\n'),
    [deployment('api', '', 'renamed'), service('api', 80)].join('---\n'),
    [deployment('api'), service('api', 80), ingress('api', 'shop.example.com')].join('---\n'),
  ]),
  ...kustomization('operator', [crd('v1', 'integer'), crd('v1', 'string'), crd('v2', 'integer')]),
  ...kustomization('policies', [configMap('notes', 'a: b'), QUOTA, DENY_ALL, configMap('settings', 'mode: other')]),
  ...kustomization(
    'vault',
    ['first-value-0815', SECRET_VALUE, 'slow'].map((value) =>
      object('v1', 'Secret', 'db', `stringData: {key: ${value}}`),
    ),
  ),
  ...chart('settings', {
    'templates/all.yaml': [
      configMap('settings', `mode: '{{ .Values.mode }}', region: '{{ .Values.region }}'`),
      configMap('settings', `mode: '{{ .Values.mode }}'`),
      configMap('settings', `speed: '{{ .Values.mode }}'`),
      configMap('settings', `mode: '{{ .Files.Get "values-base.yaml" | len }}'`),
    ],
    'values.yaml': ['mode: fast\n', 'mode: slow\n'],
    ...valuesFiles('mode: fast\n', 'mode: slow\n', `mode: ${SECRET_VALUE}\n`, 'mdoe: slow\n'),
  }),
  ...chart('web', {
    'templates/all.yaml': [
      [deployment('web', USES_SETTINGS), ingress('web', '"{{ .Values.host }}"')].join('---\n'),
      [deployment('web', `${USES_SETTINGS}, args: ['{{ .Values.host }}']`), service('web', 80)].join('---\n'),
      deployment('web', `env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: other}}}]`),
      '{{ .Values.a.b }}',
    ],
    'values.yaml': ['host: shop.example.com\n', 'host: api.example.com\n'],
    ...valuesFiles('host: shop.example.com\n', 'host: api.example.com\n', `host: ${SECRET_VALUE}\n`),
  }),
  ...chart('widget', {
    'templates/all.yaml': [
      object('acme.io/v1', 'Widget', 'one', 'size: {{ .Values.size }}'),
      `{{ if .Capabilities.APIVersions.Has "acme.io/v2" }}\n${object('acme.io/v2', 'Widget', 'one', 'size: large')}{{ end }}`,
    ],
    'values.yaml': ['size: 1\n', 'size: large\n'],
    ...valuesFiles('size: 2\n', 'size: 3\n', 'size: large\n'),
  }),
}

/** All charts get the value `region`, which only `settings` reads. */
const rootTemplate = (name: string): string => {
  const helm = `, helm: {valueFiles: ['values-{{ .Values.name }}.yaml'], valuesObject: {region: '{{ .Values.region }}'}}`
  const application = argoApplication(name, 'in-cluster', `path: apps/${name}${CHARTS.includes(name) ? helm : ''}`)
  return `{{ if not (has "${name}" .Values.without) }}\n${application}{{ end }}\n`
}

/** An app-of-apps chart. Only `base` has the application `extra`, which shows that `values-base.yaml` is not common to all. */
const ARGO_CD: Part = {
  ...APPLICATIONS,
  ...chart('extra', { 'templates/all.yaml': [configMap('extra', 'a: b')], 'values-base.yaml': ['{}\n'] }),
  'root/Chart.yaml': ['{apiVersion: v2, name: root, version: 1.0.0}'],
  'root/values.yaml': ['without: []\nregion: north\n', 'without: []\nregion: south\n'],
  'root/templates/extra.yaml': [
    `{{ if .Values.hasExtra }}\n${argoApplication('extra', 'in-cluster', `path: apps/extra, helm: {valueFiles: ['values-{{ .Values.name }}.yaml']}`)}{{ end }}`,
  ],
  ...Object.fromEntries(
    [...CHARTS, ...KUSTOMIZATIONS].map((name) => [`root/templates/${name}.yaml`, [rootTemplate(name)]]),
  ),
  ...Object.fromEntries(
    ENVIRONMENTS.map((name) => [
      `root/values-${name}.yaml`,
      ['', 'without: [settings]', 'without: [operator]', 'without: [api]'].map(
        (line) => `name: ${name}\n${name === 'base' ? 'hasExtra: true\n' : ''}${line}\n`,
      ),
    ]),
  ),
}

const helmRelease = (name: string, environment: string, more: string): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: default}
spec:
  interval: 10m
  chart:
    spec:
      chart: ./apps/${name}
      reconcileStrategy: Revision
      valuesFiles: [./apps/${name}/values.yaml, ./apps/${name}/values-${environment}.yaml]
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  ${more}
`

const FLUX_SOURCE = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1m, url: "${REMOTE}"}
`

const RELEASE_SETTINGS = [
  '',
  'values: {region: north}',
  'valuesFrom: [{kind: ConfigMap, name: notes, valuesKey: a, targetPath: host}]',
  'valuesFrom: [{kind: Secret, name: db, valuesKey: key, targetPath: mode}]',
]

const clusterFiles = (environment: string): readonly (readonly [string, readonly string[]])[] => [
  [`clusters/${environment}/source.yaml`, [FLUX_SOURCE]],
  ...KUSTOMIZATIONS.map((name): [string, string[]] => [
    `clusters/${environment}/${name}.yaml`,
    ['', 'dependsOn: [{name: operator}]', 'targetNamespace: other'].map((more) =>
      fluxKustomization(name, `apps/${name}`, more),
    ),
  ]),
  ...CHARTS.map((name): [string, string[]] => [
    `clusters/${environment}/${name}.yaml`,
    RELEASE_SETTINGS.map((more) => helmRelease(name, environment, more)),
  ]),
]

const FLUX: Part = { ...APPLICATIONS, ...Object.fromEntries(ENVIRONMENTS.flatMap(clusterFiles)) }

export const REPOSITORIES = { argocd: ARGO_CD, flux: FLUX }

/** The first version of every file. */
export const validFilesOf = (part: Part): Readonly<Record<string, string | undefined>> =>
  Object.fromEntries(Object.entries(part).map(([path, [text]]) => [path, text]))
