import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { check } from '../../../library/check.ts'
import { KUBERNETES_SERIES } from '../../../std/kubernetes-version.ts'
import { parseKubernetesVersion } from '../../model/versions/kubernetes-version.ts'

const run = (files, options = {}) => check({ files }, { static: true, lints: { all: false }, ...options })
const one = (text, kubernetesVersion?, options = {}) => run({ 'app.yaml': text }, { kubernetesVersion, ...options })
const lines = ({ findings }) => findings.map(({ severity, message }) => `${severity}: ${message}`)

const CIDR =
  'apiVersion: networking.k8s.io/v1\nkind: ServiceCIDR\nmetadata: {name: a}\nspec: {cidrs: [10.112.0.0/24]}\n'
const FLOW = `apiVersion: flowcontrol.apiserver.k8s.io/v1beta3
kind: FlowSchema
metadata: {name: a}
spec: {priorityLevelConfiguration: {name: exempt}}
`
const deployment = (spec) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: 'nginx:1.27'}]
      ${spec}
`
const withMode = (mode) => deployment(`volumes: [{name: v, emptyDir: {mode: ${mode}}}]`)
const RECREATED = `${deployment('').replace('Deployment', 'StatefulSet').trimEnd()}\n  updateStrategy: {type: Recreate}`
const MODE = 'spec.template.spec.volumes[0].emptyDir.mode'

describe('the version', () => {
  test.each([
    ['1.32', 'v1.32.0'],
    ['v1.32.4', 'v1.32.4'],
    ['1.32.4-eks-abc', 'v1.32.4-eks-abc'],
    ['v1.33.1+k3s1', 'v1.33.1+k3s1'],
    [1.3, 'v1.30.0'],
    [1.38, 'v1.38.0'],
  ])('%s is %s', (input, gitVersion) => expect(parseKubernetesVersion(input).gitVersion).toBe(gitVersion))

  test.each([
    ['1.29', 'from 1.30 to 1.38'],
    [1.4, 'from 1.30 to 1.38'],
    ['1.3', 'put it in quotes'],
    ['latest', 'Write it as 1.32'],
  ])('%s is refused', (input, fix) => expect(() => one(CIDR, input)).toThrow(fix))

  test('comes from the Config, unless the option is given', () => {
    const files = { 'app.yaml': CIDR, 'kubefold.yaml': 'cluster: {version: 1.30}' }
    expect(run(files)).toMatchObject({
      exit: 1,
      kubernetesVersion: { api: 'v1.30.0', behavior: `v${KUBERNETES_SERIES}` },
    })
    expect(run(files, { kubernetesVersion: '1.33' }).exit).toBe(0)
  })
})

describe('kinds', () => {
  test.each([
    [CIDR, '1.32', 'does not serve ServiceCIDR in networking.k8s.io/v1: it is served from v1.33 on'],
    [CIDR.replace('/v1', '/v1beta1'), '1.32', 'does not serve ServiceCIDR in networking.k8s.io/v1beta1 by default'],
    [FLOW, '1.32', 'does not serve FlowSchema in flowcontrol.apiserver.k8s.io/v1beta3: it was removed in v1.32'],
    [CIDR.replace('ServiceCIDR', 'Nothing'), '1.32', 'has no kind "Nothing" in networking.k8s.io/v1'],
  ])('case %# is an error', (text, version, message) =>
    expect(lines(one(text, version))).toEqual([`error: Kubernetes v${version} ${message}`]),
  )

  test('one that only an older version serves is valid there', () => {
    const report = one(FLOW, '1.31')
    expect(report).toMatchObject({ exit: 0, objects: [{ verdict: 'valid' }] })
    expect(lines(report)).toEqual([
      expect.stringMatching(/^warning: .* deprecated since v1.29, and is removed in v1.32$/),
    ])
  })

  test('one that the simulation lacks is checked against its schema', () => {
    const mistaken = FLOW.replace('{name: exempt}', '{nmae: exempt}, matchingPrecedence: a')
    expect(lines(one(mistaken, '1.31'))).toEqual(
      expect.arrayContaining([
        'error: spec.priorityLevelConfiguration.nmae: unknown field',
        'error: spec.matchingPrecedence: expected a number, found a string',
        'error: spec.priorityLevelConfiguration.name: Required value',
      ]),
    )
  })
})

describe('fields', () => {
  test('a newer field is rejected, dropped or accepted, and its workload runs', () => {
    expect(lines(one(withMode(448), '1.35'))).toEqual([
      `error: ${MODE}: Kubernetes v1.35 does not have this field; it works by default from v1.38 on`,
    ])
    expect(lines(one(withMode(448), '1.37'))).toEqual([
      expect.stringMatching(/^warning: .* gate EmptyDirVolumeMode is off/),
    ])
    const report = one(withMode(448), '1.38', { static: false })
    expect(report).toMatchObject({ exit: 0, findings: [], objects: [{ verdict: 'ready' }] })
    expect(report.assumptions.map(({ subject }) => subject)).toContain(`${MODE} of Deployment default/web`)
    expect(lines(one(withMode('rw'), '1.38'))).toEqual([`error: ${MODE}: expected a number, found a string`])
  })

  test('the rest of the object is still validated', () =>
    expect(lines(one(`${withMode(448)}      restartPolicy: Never`, '1.38'))).toEqual([
      expect.stringContaining('restartPolicy'),
    ]))

  test('a dropped default is not reported', () =>
    expect(one(deployment('hostUsers: true'), '1.30').findings).toEqual([]))

  test.each([
    [FLOW, 'up to v1.31', '1.31'],
    [RECREATED, 'from v1.38 on', '1.38'],
  ])('without a version, error %# names one that accepts the manifest', (text, range, version) => {
    expect(one(text).findings).toMatchObject([
      { severity: 'error', fix: expect.stringMatching(`${range}.*--kubernetes-version ${version}`) },
    ])
    expect(one(text, version).exit).toBe(0)
  })
})

describe('charts', () => {
  const chart = (kubeVersion) => ({
    'c/Chart.yaml': `{apiVersion: v2, name: c, version: 1.0.0, kubeVersion: '${kubeVersion}'}`,
    'c/templates/a.yaml': `apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Capabilities.KubeVersion.Version }}-{{ .Capabilities.APIVersions.Has "networking.k8s.io/v1/ServiceCIDR" }}
`,
  })
  const names = ({ objects }) => objects.map(({ object }) => object).filter((name) => name.startsWith('ConfigMap'))

  test('see the version and its APIs', () => {
    expect(names(run(chart('>=1.31.0'), { kubernetesVersion: '1.32.4-eks-abc' }))).toEqual([
      'ConfigMap default/v1.32.4-eks-abc-false',
    ])
    expect(names(run(chart('>=1.37.0'), { kubernetesVersion: '1.37' }))).toEqual(['ConfigMap default/v1.37.0-true'])
  })

  test('fail if their kubeVersion excludes it', () =>
    expect(lines(run(chart('>=1.31.0'), { kubernetesVersion: '1.30' }))).toEqual([
      'error: Helm cannot render c: chart requires kubeVersion: >=1.31.0 which is incompatible with Kubernetes v1.30.0',
    ]))

  test('are searched for the version', () => {
    const files = {
      ...chart('>=1.30.0'),
      'c/values.yaml': 'cidr: {enabled: false}\nguarded: {enabled: false}',
      'c/templates/b.yaml': `{{ if .Values.cidr.enabled }}\n${CIDR}{{ end }}`,
      'c/templates/c.yaml': `{{ if and .Values.guarded.enabled (semverCompare ">=1.37" .Capabilities.KubeVersion.Version) }}
${CIDR.replace('name: a', 'name: b').replace('112', '113')}{{ end }}`,
    }
    const search = (kubernetesVersion) => lines(run(files, { kubernetesVersion, searchValues: true, runs: 8 }))
    expect(search('1.32')).toEqual([expect.stringMatching(/^error: .*served from v1.33 on/)])
    expect(search('1.37')).toEqual([])
  })

  const application = (helm) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: a, namespace: argocd}
spec:
  project: default
  destination: {server: 'https://kubernetes.default.svc', namespace: default}
  source: {repoURL: 'https://example.com/repo.git', path: c, helm: {${helm}}}
`
  const RELEASE = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: default}
spec: {interval: 1m, url: 'https://example.com/repo.git'}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: a, namespace: default}
spec: {interval: 1m, chart: {spec: {chart: c, sourceRef: {kind: GitRepository, name: flux-system}}}}
`
  test.each([
    ['a HelmRelease', RELEASE, 'v1.32.0'],
    ['an Application', application(''), 'v1.32.0'],
    ['an Application with its own version', application('kubeVersion: 1.31.2'), 'v1.31.2'],
  ])('follow for %s', (_, text, seen) => {
    const report = run({ ...chart('>=1.31.0'), 'deploy/a.yaml': text }, { kubernetesVersion: '1.32' })
    expect(names(report)).toEqual([`ConfigMap default/${seen}-false`])
  })
})

describe('changes and Checks', () => {
  const change = (before, after, options = {}) =>
    check(
      { files: { ...before, ...after }, paths: ['new'] },
      { base: 'old', static: true, lints: { all: false }, ...options },
    )

  test('an upgrade may add a newer field', () => {
    const files = [{ 'old/app.yaml': deployment('') }, { 'new/app.yaml': withMode(448) }]
    expect(change(...files, { kubernetesVersion: '1.38' })).toMatchObject({ exit: 0, findings: [] })
    expect(lines(change(...files, { kubernetesVersion: '1.35' }))).toEqual([
      expect.stringContaining('does not have this field'),
    ])
  })

  test('a change of cluster.version checks unchanged manifests', () => {
    const revision = (folder, version) => ({
      [`${folder}/app.yaml`]: FLOW,
      [`${folder}/kubefold.yaml`]: `cluster: {version: ${version}}`,
    })
    expect(lines(change(revision('old', 1.31), revision('new', 1.32)))).toEqual([
      expect.stringContaining('removed in v1.32'),
    ])
  })

  test('a Check starts only if the version accepts its manifests', () => {
    const text = `${withMode(448)}---\napiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: {runs: 1, expect: [eventually: ready]}`
    expect(one(text, '1.38', { static: false }).exit).toBe(0)
    expect(lines(one(text, '1.35', { static: false }))).toContainEqual(
      expect.stringMatching(/^error: .*does not have this field/),
    )
  })
})

test.each([
  ['PreferClose', 'v1.31. If your cluster enables'],
  ['PreferSameNode', 'v1.34, the first version that accepts this value.'],
])('the upgrade for a dropped field is one that accepts its value %s', (value, fix) => {
  const text = `{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80}], trafficDistribution: ${value}}}`
  expect(one(text, '1.30').findings).toMatchObject([{ fix: expect.stringContaining(fix) }])
})
