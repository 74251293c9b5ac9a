import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { check } from '../../../library/check.ts'
import { configMap, deployment } from '../../load/discovery/fixtures.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { findingsAlsoInBase } from '../../report/accept/known-findings.ts'

const under = (root: string, files: object) => Object.entries(files).map(([path, text]) => [`${root}/${path}`, text])

/** `edits` are the files that the change writes, or removes with undefined. */
function change(old: object, edits: object, options = {}) {
  const next = Object.fromEntries(Object.entries({ ...old, ...edits }).filter(([, text]) => text !== undefined))
  const files = Object.fromEntries([...under('old', old), ...under('new', next)])
  const result = check({ files, paths: ['new'] }, { static: true, base: 'old', ...options })
  return {
    ...result,
    touched: result.applications.flatMap(({ name, change }) =>
      change!.status === 'unchanged' ? [] : `${name} ${change!.status}`,
    ),
    rules: result.findings.filter(({ severity }) => severity !== 'note').map(({ ruleName }) => ruleName),
  }
}

const web = (tag = '1', more = '', name = 'web') =>
  deployment(name, `acme/${name}:${tag}`, more).replace(`name: ${name}\n`, `name: ${name}\n  namespace: default\n`)
const object = (kind: string, name: string, rest = '') =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}, namespace: default}\n${rest}\n`
const BROKEN = web('1', '', 'legacy').replace('replicas: 1', 'replicas: -1')

const kustomization = (name: string, path = name) => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: ${name}, namespace: flux-system}
spec: {interval: 1m, prune: true, path: ./${path}, sourceRef: {kind: GitRepository, name: flux-system}}
`
const flux = (...names: string[]) =>
  Object.fromEntries(names.map((name) => [`clusters/prod/${name}.yaml`, kustomization(name)]))
const ROOT = { '.git/HEAD': '' }

const chart = (folder: string, hookImage = 'a') => ({
  [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  [`${folder}/values.yaml`]: `hook: acme/migrate:${hookImage}\n`,
  [`${folder}/templates/web.yaml`]: web(),
  [`${folder}/templates/hook.yaml`]: `apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: {{ .Values.hook | quote }}}]}}}
`,
})
const without = (files: object) => Object.fromEntries(Object.keys(files).map((path) => [path, undefined]))

describe('pairing', () => {
  test('a change of nothing passes, and examines nothing', () => {
    const result = change({ 'a/app.yaml': BROKEN }, { 'a/app.yaml': `# moved\n${BROKEN}` }, { strict: true })
    expect(result).toMatchObject({ exit: 0, touched: [], applications: [{ outcome: 'unchanged' }] })
  })

  test.each([
    ['folder', { 'a/web.yaml': web() }, { 'b/web.yaml': web() }],
    ['chart', chart('a'), chart('b')],
    [
      'set of manifests that is split',
      { 'a/all.yaml': `${web()}---\n${web('1', '', 'db')}` },
      { 'b/web.yaml': web(), 'c/db.yaml': web('1', '', 'db') },
    ],
    [
      'Flux cluster',
      { ...ROOT, ...flux('apps'), 'apps/web.yaml': web() },
      { ...ROOT, 'clusters/live/apps.yaml': kustomization('apps'), 'apps/web.yaml': web() },
    ],
  ])('a moved %s is unchanged', (_, old, next) => {
    expect(change(old, { ...without(old), ...next })).toMatchObject({ exit: 0, touched: [] })
  })

  test('the last application can be removed', () => {
    const result = change({ 'a/web.yaml': web(), 'README.md': '' }, { 'a/web.yaml': undefined })
    expect(result).toMatchObject({ exit: 0, touched: ['new/a removed'], findings: [{ rule: 'left-behind' }] })
  })

  test('an added application passes the scenario rollback', () => {
    const options = { static: false, scenarios: ['rollback'] }
    expect(change({ 'a/a.yaml': configMap('a') }, { 'b/web.yaml': web() }, options).exit).toBe(0)
  })

  test('a removed environment can be selected', () => {
    const old = { ...ROOT, ...flux('apps'), 'clusters/dev/apps.yaml': kustomization('apps'), 'apps/web.yaml': web() }
    const edits = { 'clusters/dev/apps.yaml': undefined }
    expect(change(old, edits, { environment: 'dev' }).touched).toContain('Kustomization flux-system/apps removed')
    expect(change(old, edits, { environment: 'prod' }).touched).toEqual([])
  })

  test('what a broken parent deployed is not removed', () => {
    const old = { ...ROOT, ...flux('top'), 'top/apps.yaml': kustomization('apps'), 'apps/web.yaml': web() }
    const { touched, rules, exit } = change(old, { 'top/kustomization.yaml': 'resources: [missing.yaml]\n' })
    expect(touched.filter((one) => one.endsWith('removed'))).toEqual([])
    expect([exit, rules.includes('kustomize-build')]).toEqual([1, true])
  })

  test('files that a deployer starts to read are not removed', () => {
    const { touched } = change({ ...ROOT, ...flux('apps'), 'apps/web.yaml': web(), 'db/db.yaml': BROKEN }, flux('db'))
    expect(touched).toEqual(['new/clusters/prod changed', 'Kustomization flux-system/db added'])
  })
})

describe('what is examined', () => {
  const usesSecret = web('1', 'envFrom: [{secretRef: {name: login}}]')
  const old = {
    ...ROOT,
    ...flux('shared', 'web', 'db'),
    'shared/login.yaml': object('Secret', 'login', 'stringData: {a: b}'),
    'shared/other.yaml': object('ConfigMap', 'other'),
    'web/web.yaml': usesSecret,
    'db/db.yaml': web('1', '', 'db'),
    'kubefold.yaml': 'lints: {}\n',
  }
  const touchedBy = (edits: object) =>
    change(old, edits)
      .touched.map((one) => one.replace(/.*\/| changed/g, ''))
      .sort()

  test.each([
    ['an image', { 'db/db.yaml': web('2', '', 'db') }, ['db']],
    ['an object that nothing uses', { 'shared/other.yaml': object('ConfigMap', 'other', 'data: {a: b}') }, ['shared']],
    ['a Secret', { 'shared/login.yaml': object('Secret', 'login', 'stringData: {a: c}') }, ['shared', 'web']],
    ['a LimitRange', { 'shared/limits.yaml': object('LimitRange', 'limits') }, ['db', 'shared', 'web']],
    ['a delivery option', { 'clusters/prod/db.yaml': kustomization('db').replace('true', 'false') }, ['db', 'prod']],
    ['an interval', { 'clusters/prod/db.yaml': kustomization('db').replace('1m', '2m') }, ['prod']],
    ['the Config', { 'kubefold.yaml': 'lints: {latest-tag: off}\n' }, ['db', 'prod', 'shared', 'web']],
  ])('after a change of %s', (_, edits, expected) => expect(touchedBy(edits)).toEqual(expected))

  test('a pruned Secret that another application needs is an error there', () => {
    const { findings, exit } = change(old, { 'shared/login.yaml': undefined })
    const message = expect.stringContaining('Secret default/login is deleted by this change')
    expect([exit, findings]).toMatchObject([1, [{ file: 'new/web/web.yaml', message }]])
  })

  test('a chart whose upgrade hook differs is changed, and one with an unused value is not', () => {
    expect(change(chart('a'), chart('a', 'b')).touched).toEqual(['new/a changed'])
    expect(change(chart('a'), { 'a/values.yaml': 'hook: acme/migrate:a\nunused: 1\n' }).touched).toEqual([])
  })

  test('a chart that gains a guard for upgrades is changed', () => {
    const guard =
      '{{ if .Release.IsUpgrade }}{{ if not (lookup "v1" "Secret" "default" "done") }}{{ fail "migrate" }}{{ end }}{{ end }}'
    expect(change(chart('a'), { 'a/templates/guard.yaml': guard }).rules).toContain('upgrade-rejected')
  })

  describe('a chart that was not fetched', () => {
    const release = (replicas: number) => `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: default}
spec: {interval: 1m, url: "https://charts.example.com"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: cache, namespace: default}
spec:
  interval: 1m
  chart: {spec: {chart: cache, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}
  values: {replicas: ${replicas}}
`
    const remote = { ...old, 'shared/cache.yaml': release(1) }

    test('makes its own change inconclusive', () =>
      expect(change(remote, { 'shared/cache.yaml': release(2) })).toMatchObject({
        exit: 4,
        rules: ['change-not-checked'],
      }))

    test('does not affect another change', () =>
      expect(change(remote, { 'db/db.yaml': web('2', '', 'db') }, { requireCoverage: true }).exit).toBe(0))
  })

  test('a Check runs only if what it reads has changed, and its old failure is accepted', () => {
    const spec = "{manifests: [../a], runs: 1, duration: 1s, expect: [{always: 'pods.size() > 5'}]}"
    const files = {
      'checks/a.yaml': `{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: ${spec}}`,
      'a/web.yaml': web(),
      'b/settings.yaml': configMap('settings'),
    }
    expect(change(files, { 'b/settings.yaml': configMap('settings', '{a: b}') }, { static: false }).checks).toEqual([])
    const { checks, accepted, exit } = change(files, { 'a/web.yaml': web('2') }, { static: false })
    expect([checks.length, exit]).toEqual([1, 0])
    expect(accepted).toContainEqual(expect.objectContaining({ rule: 'check/broken', acceptedBy: 'base' }))
  })
})

describe('findings that the base has too', () => {
  const old = { 'a/app.yaml': web('latest'), 'kubefold.yaml': 'lints: {}\n' }
  const edited = `# a new line\n${web('latest').replace('replicas: 1', 'replicas: 2')}`

  test('are accepted, even with strict', () => {
    const accepted = [{ ruleName: 'latest-tag', acceptedBy: 'base' }]
    expect(change(old, { 'a/app.yaml': edited }, { strict: true })).toMatchObject({ exit: 0, accepted })
  })

  test('are new if the Config raises their severity', () => {
    const edits = { 'kubefold.yaml': 'severity: {latest-tag: error}\n' }
    expect(change({ ...old, 'kubefold.yaml': 'severity: {latest-tag: warning}\n' }, edits)).toMatchObject({
      exit: 1,
      rules: ['latest-tag'],
    })
  })

  test('are accepted in the successor of a renamed Kustomization', () => {
    const files = { ...ROOT, ...flux('apps'), 'apps/web.yaml': web('latest') }
    const { rules, accepted } = change(files, { 'clusters/prod/apps.yaml': kustomization('shop', 'apps') })
    expect(rules).not.toContain('latest-tag')
    expect(accepted).toMatchObject([{ ruleName: 'latest-tag', acceptedBy: 'base' }])
  })

  test('with noAssumptions, only a new assumption is an error', () => {
    const using = (tag: string, ...secrets: string[]) => ({
      'a/app.yaml': web(tag, `envFrom: [${secrets.map((name) => `{secretRef: {name: ${name}}}`)}]`),
    })
    const errorsOf = (edits: object) =>
      change(using('1', 'login'), edits, { noAssumptions: true }).findings.filter(({ rule }) => rule === 'assumption')
    expect(errorsOf(using('2', 'login'))).toEqual([])
    expect(errorsOf(using('2', 'login', 'mail'))).toMatchObject([{ message: expect.stringContaining('default/mail') }])
  })

  test('an ignore entry of an unchanged application is not unused', () => {
    const files = { ...old, 'b/db.yaml': BROKEN, 'kubefold.yaml': 'ignore: [{path: b/, reason: known}]\n' }
    expect(change(files, { 'a/app.yaml': edited }, { strict: true })).toMatchObject({ exit: 0, rules: [] })
  })

  const finding = (message: string, line = 1, severity: Finding['severity'] = 'warning'): Finding => ({
    ...{ severity, message, rule: 'invalid-manifest', object: 'Deployment default/web' },
    place: { file: 'web.yaml', line, column: 1 },
  })

  test.each([
    ['a generated name', 'Pod web-7d9fb6c5b4-x2x9k fails', 'Pod web-5c8d7f9b66-b7kq2 fails', 1],
    ['a version', 'label web-1.2.3 is wrong', 'label web-1.3.0 is wrong', 1],
    ['an index', 'containers[0].name is wrong', 'containers[1].name is wrong', 1],
    ['an address', '10.0.0.1 is wrong', '10.0.0.2 is wrong', 0],
  ])('with another %s', (_, before, after, count) =>
    expect(findingsAlsoInBase([finding(after, 9)], [finding(before)])).toHaveLength(count),
  )

  test('a second instance and a higher severity are new', () => {
    const first = finding('env[0] is wrong')
    const second = finding('env[1] is wrong', 2)
    expect(findingsAlsoInBase([first, second], [second])).toEqual([second])
    expect(findingsAlsoInBase([finding('wrong', 1, 'error')], [finding('wrong')])).toEqual([])
  })
})

describe('a base that cannot be rendered', () => {
  const TEMPLATE = 'a/templates/web.yaml'
  const broken = { ...chart('a'), [TEMPLATE]: '{{ .Values.a.b }}' }
  const claim = (mode: string) =>
    object('PersistentVolumeClaim', 'data', `spec: {accessModes: [${mode}], resources: {requests: {storage: 1Gi}}}`)

  test.each([
    ['chart', broken, { [TEMPLATE]: web() }],
    ['kustomization', { 'a/kustomization.yaml': 'resources: [web.yaml]\n' }, { 'a/web.yaml': web() }],
    ['file', { 'a/db.yaml': web('1', '', 'db'), 'a/web.yaml': `${web()}a: [` }, { 'a/web.yaml': web() }],
  ])('the repair of a %s passes with a note', (_, old, edits) => {
    const { exit, findings } = change(old, edits)
    expect(exit).toBe(0)
    expect(findings).toContainEqual(expect.objectContaining({ rule: 'change-not-checked', severity: 'note' }))
  })

  test('the objects that it did deploy are still upgraded', () => {
    const old = { 'a/data.yaml': claim('ReadWriteOnce'), 'a/web.yaml': `${web()}a: [` }
    const edits = { 'a/data.yaml': claim('ReadWriteMany'), 'a/web.yaml': web() }
    expect(change(old, edits).rules).toEqual(['upgrade-rejected'])
  })

  test('a repair that leaves an invalid object fails', () =>
    expect(change(broken, { [TEMPLATE]: BROKEN })).toMatchObject({ exit: 1, rules: ['invalid-manifest'] }))

  test('another edit is inconclusive', () =>
    expect(change(broken, { 'a/values.yaml': 'hook: b\n' })).toMatchObject({ exit: 4, rules: ['change-not-checked'] }))

  test('a base that only lacks a dependency may have been deployed', () => {
    const needs = 'dependencies: [{name: db, version: 1.0.0, repository: "https://charts.example.com"}]\n'
    const old = { ...chart('a'), 'a/Chart.yaml': chart('a')['a/Chart.yaml'] + needs }
    expect(change(old, chart('a')).exit).toBe(4)
  })
})

describe('a folder that loses or gains its last reference', () => {
  const overlay = (resources: string) => `namespace: prod\nresources: [${resources}]\n`
  const bases = {
    'db/kustomization.yaml': 'resources: [db.yaml]\n',
    'db/db.yaml': web('1', '', 'db'),
    'prod/web.yaml': web(),
  }
  const [both, one] = ['web.yaml, ../db', 'web.yaml'].map((list) => ({ 'prod/kustomization.yaml': overlay(list) }))

  test.each([
    ['an overlay', bases, 'new/prod changed'],
    ['an overlay that Flux deploys', { ...bases, ...ROOT, ...flux('prod') }, 'Kustomization flux-system/prod changed'],
  ])('from %s is neither added nor removed', (_, files, touched) => {
    expect(change({ ...files, ...both }, one).touched).toEqual([touched])
    expect(change({ ...files, ...one }, both).touched).toEqual([touched])
  })

  test('from a deployer is not added', () => {
    const old = { ...ROOT, ...flux('apps', 'db'), 'apps/web.yaml': web(), 'db/db.yaml': web('1', '', 'db') }
    const { touched } = change(old, without(flux('db')))
    expect(touched).toEqual(['new/clusters/prod changed', 'Kustomization flux-system/db removed'])
  })

  test('differs from a new overlay of the same base', () => {
    const { touched } = change({ ...bases, ...both }, { 'dev/kustomization.yaml': 'resources: [../db]\n' })
    expect(touched).toEqual(['new/dev added'])
  })
})

test('the Config can make a data-loss warning fail the run', () => {
  const claim = object(
    'PersistentVolumeClaim',
    'data',
    'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
  )
  const user = `apiVersion: apps/v1
kind: Deployment
metadata: {name: db, namespace: default}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: 'db:1', volumeMounts: [{name: a, mountPath: /a}]}]
      volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]
`
  const old = { ...ROOT, ...flux('apps'), 'apps/web.yaml': web(), 'apps/data.yaml': `${claim}---\n${user}` }
  const edits = { 'apps/data.yaml': undefined }
  expect(change(old, edits)).toMatchObject({ exit: 0, rules: ['data-loss'] })
  expect(change({ ...old, 'kubefold.yaml': 'severity: {data-loss: error}\n' }, edits).exit).toBe(1)
})

test('a hook that fails in the sync is reported once', () => {
  const application = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  source: {repoURL: 'https://example.com/repo.git', path: apps}
  destination: {server: 'https://kubernetes.default.svc', namespace: default}
`
  const hook = `apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {argocd.argoproj.io/hook: PreSync}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: 'acme/a:1', envFrom: [{secretRef: {name: login}}]}]}}}
`
  const old = { ...ROOT, 'argocd/web.yaml': application, 'apps/a.yaml': object('ConfigMap', 'a') }
  const edits = { 'apps/hook.yaml': hook, 'apps/login.yaml': object('Secret', 'login', 'stringData: {a: b}') }
  expect(change(old, edits, { static: false }).rules).toEqual(['upgrade-rejected'])
})

test('the plan deletes a CRD that moves from templates/ to crds/', () => {
  const crd = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: as.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: A, plural: as}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object} } }]
`
  const old = { ...chart('a'), 'a/templates/crd.yaml': crd }
  const { applications } = change(old, { 'a/templates/crd.yaml': undefined, 'a/crds/crd.yaml': crd })
  expect(applications[0].change.plan.objects).toMatchObject([
    { action: 'delete', object: 'CustomResourceDefinition as.example.com' },
  ])
})

test('the fix for stale data of a generator names disableNameSuffixHash', () => {
  const generator = (value: string) => ({
    'a/kustomization.yaml': `resources: [web.yaml]
secretGenerator:
- {name: login, literals: [a=${value}], options: {disableNameSuffixHash: true}}
`,
  })
  const old = { ...generator('one'), 'a/web.yaml': web('1', 'envFrom: [{secretRef: {name: login}}]') }
  const { fix } = change(old, generator('two')).findings.find(({ rule }) => rule === 'stale-config')
  expect(fix).toMatch(/^Remove disableNameSuffixHash/)
})
