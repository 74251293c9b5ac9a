import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { check } from '../../../library/check.ts'
import { deployment } from '../../load/discovery/fixtures.ts'

type Files = Readonly<Record<string, string | undefined>>

const under = (root: string, files: Files) =>
  Object.entries(files).flatMap(([path, text]) => (text === undefined ? [] : [[`${root}/${path}`, text]]))

function compare(old: Files, next: Files) {
  const files = Object.fromEntries([...under('old', old), ...under('new', next)])
  const { exit, applications, findings, assumptions } = check({ files, paths: ['new'] }, { static: true, base: 'old' })
  const changes = applications.map(({ change }) => change!).filter(({ status }) => status !== 'unchanged')
  return {
    exit,
    guessed: assumptions.filter(({ topic }) => topic === 'input').map(({ subject }) => subject),
    changes,
    statuses: [...new Set(changes.map(({ status }) => status))],
    actions: changes.flatMap(({ plan }) => plan?.objects ?? []).map(({ action, object }) => `${action} ${object}`),
    rules: findings.map(({ ruleName }) => ruleName),
  }
}

const change = (old: Files, edits: Files) => compare(old, { ...old, ...edits })

const configMap = (name: string, value = 'a') =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, namespace: default}\ndata:\n  key: ${value}\n`

const CLAIM = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: default}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`
const kustomization = (name: string, path = name) => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: ${name}, namespace: flux-system}
spec: {interval: 1m, prune: true, path: ./${path}, sourceRef: {kind: GitRepository, name: flux-system}}
`
const REPOSITORY = "repoURL: 'https://example.com/repo.git'"
const DESTINATION = "destination: {server: 'https://kubernetes.default.svc', namespace: default}"

const application = (name: string, source: string) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ${name}, namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io]}
spec:
  project: default
  ${source}
  ${DESTINATION}
  syncPolicy: {automated: {prune: true}}
`
const sourceAt = (path: string) => `source: {${REPOSITORY}, path: '${path}'}`

const applicationSet = (elements: string) => `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: all, namespace: argocd}
spec:
  goTemplate: true
  goTemplateOptions: [missingkey=error]
  generators: [{list: {elements: [${elements}]}}]
  template:
    metadata: {name: '{{.folder}}'}
    spec:
      project: default
      ${sourceAt('{{.folder}}')}
      ${DESTINATION}
`
const chart = (template: string, version = '1.0.0', more = '') => ({
  'chart/Chart.yaml': `apiVersion: v2\nname: web\nversion: ${version}\n${more}`,
  'chart/templates/object.yaml': template,
})

const ROOT = { '.git/HEAD': '' }
const WORKLOADS = {
  ...ROOT,
  'db/data.yaml': CLAIM,
  'db/settings.yaml': configMap('db'),
  'web/a.yaml': configMap('web'),
}
const FLUX = {
  ...WORKLOADS,
  'clusters/prod/db.yaml': kustomization('db'),
  'clusters/prod/web.yaml': kustomization('web'),
}
const CLUSTER_FILE = 'clusters/prod/kustomization.yaml'
const LISTED = { ...FLUX, [CLUSTER_FILE]: 'resources: [db.yaml, web.yaml]' }
const BOOTSTRAPPED = {
  ...FLUX,
  'clusters/prod/flux-system/sync.yaml': kustomization('flux-system', 'clusters/prod'),
  'clusters/prod/flux-system/kustomization.yaml': 'resources: [sync.yaml]',
}
const ARGO = {
  ...WORKLOADS,
  'root.yaml': application('root', sourceAt('argo')),
  'argo/db.yaml': application('db', sourceAt('db')),
  'argo/web.yaml': application('web', sourceAt('web')),
}
const REMOTE = '"https://git.example.com/acme/cache//deploy?ref=v1"'

describe.each<[string, Files, Files]>([
  ['a cluster folder that names a missing file', LISTED, { [CLUSTER_FILE]: 'resources: [db.yaml, web.yaml, x.yaml]' }],
  ['a cluster folder with an invalid kustomization', LISTED, { [CLUSTER_FILE]: 'resources: [' }],
  ['a cluster folder with invalid YAML', LISTED, { 'clusters/prod/db.yaml': `${kustomization('db')}a: [` }],
  ['a cluster folder that gains a broken kustomization', FLUX, { [CLUSTER_FILE]: 'resources: [db.yaml, web.yaml, x]' }],
  ['a bootstrapped cluster folder', BOOTSTRAPPED, { [CLUSTER_FILE]: 'resources: [flux-system, db.yaml, web.yaml, x]' }],
  [
    'a flux-system folder',
    BOOTSTRAPPED,
    { 'clusters/prod/flux-system/kustomization.yaml': 'resources: [sync.yaml, x]' },
  ],
  [
    'a renamed cluster folder',
    LISTED,
    {
      [CLUSTER_FILE]: undefined,
      'clusters/prod/db.yaml': undefined,
      'clusters/prod/web.yaml': undefined,
      'clusters/live/kustomization.yaml': 'resources: [db.yaml, web.yaml, x.yaml]',
      'clusters/live/db.yaml': kustomization('db'),
      'clusters/live/web.yaml': kustomization('web'),
    },
  ],
  ['an app of apps with invalid YAML', ARGO, { 'argo/db.yaml': `${ARGO['argo/db.yaml']}a: [` }],
  ['an app of apps with a wrong path', ARGO, { 'root.yaml': application('root', sourceAt('argoo')) }],
  [
    'an ApplicationSet whose template fails for one element',
    { ...WORKLOADS, 'argo/set.yaml': applicationSet('{folder: db}, {folder: web}') },
    { 'argo/set.yaml': applicationSet('{flder: db}, {folder: web}') },
  ],
])('%s that does not build', (_, working, edits) => {
  const broken = { ...working, ...edits }
  const isNoUpdate = (action: string): boolean => !action.startsWith('update ')

  test('fails, and deletes nothing', () => {
    const { exit, statuses, actions, rules } = compare(working, broken)
    expect({ exit, statuses, others: actions.filter(isNoUpdate) }).toEqual({
      exit: 1,
      statuses: ['changed'],
      others: [],
    })
    expect(rules).not.toContain('data-loss')
  })

  test('can be repaired, which is not said to create anything', () => {
    const { exit, statuses, actions, rules } = compare(broken, working)
    expect({ exit, statuses, others: actions.filter(isNoUpdate) }).toEqual({
      exit: 0,
      statuses: ['changed'],
      others: [],
    })
    expect(rules).toContain('change-not-checked')
  })
})

test('a Kustomization that loses its kind is not removed', () => {
  const edits = { 'clusters/prod/db.yaml': kustomization('db').replace('kind: Kustomization\n', '') }
  expect(change(FLUX, edits)).toMatchObject({ exit: 1, statuses: ['changed'], rules: ['invalid-manifest'] })
})

test('Argo CD prunes nothing from a folder that is invalid in both revisions', () => {
  const old = { ...ARGO, 'db/other.yaml': `${configMap('other')}a: [` }
  expect(change(old, { 'db/data.yaml': undefined })).toMatchObject({ exit: 4, actions: [] })
})

test('other applications still find the objects of one that does not build', () => {
  const web = deployment('web', 'acme/web:1', 'envFrom: [{configMapRef: {name: db}}]')
  const old = { ...FLUX, 'web/web.yaml': web.replace('name: web\n', 'name: web\n  namespace: default\n') }
  const { rules, changes } = change(old, { 'db/kustomization.yaml': 'resources: [data.yaml, settings.yaml, x.yaml]' })
  expect(rules).toEqual(['kustomize-build'])
  expect(changes).toHaveLength(1)
})

test.each([
  ['its own folder', { 'db/kustomization.yaml': `resources: [data.yaml, ${REMOTE}]` }, {}],
  [
    'its parent',
    { [CLUSTER_FILE]: `resources: [db.yaml, web.yaml, ${REMOTE}]` },
    { [CLUSTER_FILE]: `resources: [web.yaml, ${REMOTE}]` },
  ],
])('a removed Kustomization deletes its objects, although %s has a remote base', (_, files, edits) => {
  const { actions } = change({ ...FLUX, ...files }, { ...edits, 'clusters/prod/db.yaml': undefined })
  expect(actions).toContain('delete PersistentVolumeClaim default/data')
})

describe('a source that was not fetched', () => {
  const base = (more = '') => ({ 'base/kustomization.yaml': `resources: [a.yaml, ${REMOTE}]\n${more}` })
  const REMOTE_BASE = { ...base(), 'base/a.yaml': configMap('a') }
  const NEW_IMAGE = base('images: [{name: cache, newTag: b}]')
  const DEPENDENCY = 'dependencies: [{name: db, version: 1.0.0, repository: "https://charts.example.com"}]\n'
  const PARENT_CHART = { ...chart(configMap('a'), '1.0.0', DEPENDENCY), 'values/prod.yaml': 'db: {replicas: 1}' }
  const NEW_VALUES = { 'values/prod.yaml': 'db: {replicas: 2}' }
  const REMOTE_CHART = `sources:
  - {repoURL: 'https://charts.example.com', chart: db, targetRevision: 1.0.0, helm: {valueFiles: [$own/values/prod.yaml]}}
  - {${REPOSITORY}, ref: own}`
  const LOCAL_CHART = `source: {${REPOSITORY}, path: chart, helm: {valueFiles: [../values/prod.yaml]}}`

  describe.each<[string, Files, Files]>([
    ['the images of a remote base', REMOTE_BASE, NEW_IMAGE],
    [
      'a base of a kustomization below a Flux folder',
      {
        ...ROOT,
        ...REMOTE_BASE,
        'clusters/prod/apps.yaml': kustomization('apps'),
        'apps/cache/kustomization.yaml': 'resources: [../../base]',
      },
      NEW_IMAGE,
    ],
    [
      'a values file of the Config',
      { ...PARENT_CHART, 'kubefold.yaml': 'sources: [{chart: chart, values: [values/prod.yaml]}]' },
      NEW_VALUES,
    ],
    [
      'a values file of a remote chart under Argo CD',
      { ...ROOT, 'values/prod.yaml': 'db: {replicas: 1}', 'argo/db.yaml': application('db', REMOTE_CHART) },
      NEW_VALUES,
    ],
    [
      'a values file of a dependency under Argo CD',
      { ...ROOT, ...PARENT_CHART, 'argo/db.yaml': application('db', LOCAL_CHART) },
      NEW_VALUES,
    ],
  ])('with %s', (_, old, edits) => {
    test('has unknown changes if that changes', () =>
      expect(change(old, edits)).toMatchObject({ exit: 4, changes: [{ status: 'changed', isIncomplete: true }] }))

    test('is unchanged otherwise', () =>
      expect(change(old, { 'README.md': '' })).toMatchObject({ exit: 0, changes: [] }))
  })
})

describe('an upgrade with the same templates', () => {
  const secret = (expression: string) =>
    `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata:\n  password: {{ ${expression} }}\n`
  const RANDOM = secret('randAlphaNum 16 | b64enc')
  const KEPT = secret('dig "data" "password" (randAlphaNum 16 | b64enc) (lookup "v1" "Secret" "default" "db")')
  const helmRelease = (strategy: string) => ({
    ...ROOT,
    'clusters/prod/web.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: default}
spec:
  interval: 1m
  chart:
    spec:
      chart: ./chart
      reconcileStrategy: ${strategy}
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
`,
  })
  const ARGO_CHART = { ...ROOT, 'argo/web.yaml': application('web', sourceAt('chart')) }
  const raiseVersion = (files: Files, template: string) =>
    change({ ...files, ...chart(template) }, chart(template, '1.0.1'))

  describe.each([
    ['Helm', {}],
    ['Flux', helmRelease('ChartVersion')],
    ['Argo CD', ARGO_CHART],
  ])('under %s', (_, files) => {
    test('generates a password again', () =>
      expect(raiseVersion(files, RANDOM)).toMatchObject({
        actions: ['update Secret default/db'],
        rules: ['secret-regenerated'],
      }))

    test('renders the time again', () =>
      expect(raiseVersion(files, configMap('a', '{{ now | quote }}')).actions).toEqual(['update ConfigMap default/a']))

    test('changes nothing in a chart without such functions', () =>
      expect(raiseVersion(files, configMap('a')).changes).toEqual([]))

    test('does not run for a change elsewhere', () =>
      expect(change({ ...files, ...chart(RANDOM) }, { 'README.md': '' }).changes).toEqual([]))
  })

  describe.each([
    ['kubectl', {}],
    ['Argo CD', { ...ROOT, 'argo/web.yaml': application('web', sourceAt('app')) }],
  ])('in the helmCharts of a kustomization under %s', (_, deployer) => {
    const inflating = (template: string, version = '1.0.0', values = '{}'): Files => ({
      ...deployer,
      'app/kustomization.yaml': 'resources: [base]',
      'app/base/kustomization.yaml': `helmCharts: [{name: web, valuesInline: ${values}}]`,
      'app/base/charts/web/Chart.yaml': `apiVersion: v2\nname: web\nversion: ${version}`,
      'app/base/charts/web/values.yaml': '{}',
      'app/base/charts/web/templates/all.yaml': template,
    })

    test.each([
      ['version', inflating(RANDOM, '1.0.1')],
      ['value', inflating(RANDOM, '1.0.0', '{unused: 1}')],
    ])('generates a password again for a new %s', (_input, next) =>
      expect(compare(inflating(RANDOM), next)).toMatchObject({
        actions: ['update Secret default/db'],
        rules: ['secret-regenerated'],
      }),
    )

    test('renders the time again', () => {
      const template = configMap('a', '{{ now | quote }}')
      expect(compare(inflating(template), inflating(template, '1.0.1')).actions).toEqual(['update ConfigMap default/a'])
    })

    test('changes nothing in a chart without such functions', () => {
      const template = configMap('a', '{{ .Release.Name }}')
      expect(compare(inflating(template), inflating(template, '1.0.1')).changes).toEqual([])
    })

    test('does not run for a change elsewhere', () =>
      expect(change(inflating(RANDOM), { 'README.md': '' }).changes).toEqual([]))
  })

  test('keeps a password that lookup finds, except under Argo CD', () => {
    expect(raiseVersion({}, KEPT).rules).toEqual([])
    expect(raiseVersion(helmRelease('ChartVersion'), KEPT).rules).toEqual([])
    expect(raiseVersion(ARGO_CHART, KEPT).rules).toEqual(['secret-regenerated'])
  })

  test('has the next revision number', () =>
    expect(raiseVersion({}, configMap('a', '{{ .Release.Revision | quote }}')).actions).toEqual([
      'update ConfigMap default/a',
    ]))

  test.each([
    ['ChartVersion', []],
    ['Revision', ['secret-regenerated']],
  ])('without a new version follows the reconcileStrategy %s', (strategy, rules) =>
    expect(change({ ...helmRelease(strategy), ...chart(RANDOM) }, { 'chart/README.md': '' }).rules).toEqual(rules),
  )
})

describe('a removed GitOps object', () => {
  const withoutPruning = (text: string) => text.replace('prune: true', 'prune: false')
  const ARGO_KEEPS = { ...ARGO, 'root.yaml': withoutPruning(ARGO['root.yaml']) }
  const SYNC = 'clusters/prod/flux-system/sync.yaml'

  test('keeps its objects if its parent does not prune', () => {
    const argo = change(ARGO_KEEPS, { 'argo/db.yaml': undefined })
    expect([argo.actions, argo.rules]).toEqual([['leave Application argocd/db'], ['left-behind']])
    const flux = { ...BOOTSTRAPPED, [SYNC]: withoutPruning(BOOTSTRAPPED[SYNC]) }
    expect(change(flux, { 'clusters/prod/db.yaml': undefined }).actions).toEqual(['leave Kustomization flux-system/db'])
  })

  test('keeps the objects of its own children too', () => {
    const nested = {
      ...ARGO_KEEPS,
      'argo/db.yaml': application('team', sourceAt('team')),
      'team/db.yaml': ARGO['argo/db.yaml'],
    }
    const edits = { 'argo/db.yaml': undefined, 'team/db.yaml': undefined }
    expect(change(nested, edits).actions).toEqual(['leave Application argocd/team'])
  })

  test('loses its objects if its parent prunes', () => {
    const { actions, guessed } = change(ARGO, { 'argo/db.yaml': undefined })
    expect(actions).toContain('delete PersistentVolumeClaim default/data')
    expect(guessed).not.toContain('Application argocd/db')
  })

  test('is only guessed to be deleted if it has no parent', () => {
    const { actions, guessed } = change({ ...ARGO, 'root.yaml': undefined }, { 'argo/db.yaml': undefined })
    expect(actions).toContain('delete PersistentVolumeClaim default/data')
    expect(guessed).toContain('Application argocd/db')
  })
})

describe('HelmReleases whose charts are not fetched', () => {
  const release = (name: string) => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: default}
spec:
  interval: 1m
  chart: {spec: {chart: ${name}, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}
  valuesFrom: [{kind: ConfigMap, name: values, valuesKey: ${name}}]
`
  const values = (a: number) =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: values, namespace: default}\ndata: {a: 'x: ${a}', b: 'x: 1'}\n`
  const RELEASES = {
    ...BOOTSTRAPPED,
    'web/kustomization.yaml': 'resources: [charts.yaml, values.yaml, a, b.yaml]',
    'web/a.yaml': undefined,
    'web/charts.yaml': `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: default}
spec: {url: 'https://charts.example.com'}
`,
    'web/values.yaml': values(1),
    'web/a/kustomization.yaml': 'resources: [release.yaml]',
    'web/a/release.yaml': release('a'),
    'web/b.yaml': release('b'),
  }

  test('change only with the key that they read', () => {
    expect(change(RELEASES, { 'web/values.yaml': values(2) }).rules).toEqual(['change-not-checked'])
  })

  test('are not added when their folder loses its last reference, nor removed when it gains its first', () => {
    const unlisted = { ...RELEASES, 'web/kustomization.yaml': 'resources: [charts.yaml, values.yaml, b.yaml]' }
    expect(compare(RELEASES, unlisted).statuses).toEqual(['changed', 'removed'])
    expect(compare(unlisted, RELEASES).statuses).toEqual(['changed', 'added'])
  })
})
