/** Which faults fail a check, in repositories that say what they deploy. */
import { expect, test } from 'vitest'
import { check } from '../../../index.ts'
import { configMap, deployment } from '../discovery/fixtures.ts'
import { broken, chart, kustomization, makefile } from './fixtures.ts'

const run = (files, { paths, ...options } = {}) => check({ files, paths }, { static: true, ...options })

/** How the one broken object is reported: `error`, or why it is not one. */
function gradeOf(files, options = {}) {
  const { findings, exit } = run(files, options)
  const faults = findings.filter(({ severity, notDeployed }) => severity === 'error' || notDeployed)
  expect(faults).toHaveLength(1)
  expect(exit).toBe(faults[0].notDeployed ? 0 : 1)
  return faults[0].notDeployed ?? faults[0].severity
}

const confirmed = (files, root = '.') => {
  const path = root === '.' ? 'kubefold.yaml' : `${root}/kubefold.yaml`
  return { ...files, [path]: `${files[path] ?? 'apiVersion: kubefold/v1\nkind: Config'}\nconfirm: [.]\n` }
}

const UNLISTED = 'no command or GitOps root names it'
const APPLIES_K8S = { Makefile: makefile('kubectl apply -f k8s'), 'k8s/web.yaml': deployment('web') }

const overlay = (folder, manifest) => ({
  [`${folder}/kustomization.yaml`]: kustomization('- all.yaml'),
  [`${folder}/all.yaml`]: manifest,
})

const application = (name, path) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ${name}, namespace: argocd}
spec:
  project: default
  source: {repoURL: 'https://git.example.com/team/deploy.git', path: ${path}}
  destination: {server: 'https://kubernetes.default.svc', namespace: shop}
`

const ROOT = {
  'kubefold.yaml': `apiVersion: kubefold/v1\nkind: Config\ngitops: {repositoryUrls: ['https://git.example.com/team/deploy.git']}`,
  'root.yaml': application('root', 'argo'),
  'argo/web.yaml': application('web', 'apps/web'),
  'apps/web/web.yaml': deployment('web'),
}

test.each([
  [
    'a file that is named as an example',
    { 'web.yaml': deployment('web'), 'db.example.yaml': broken('db') },
    'it is named as an example',
  ],
  [
    'a kustomization that only a loop over all of them validates',
    {
      ...ROOT,
      ...overlay('extra/db', broken('db')),
      ...overlay('extra/cache', deployment('cache')),
      'validate.sh': 'for folder in $(ls extra); do kustomize build "extra/$folder"; done',
    },
    UNLISTED,
  ],
  [
    'a folder of a tier whose applications a root lists',
    {
      ...ROOT,
      'argo/cache.yaml': application('cache', 'apps/prod/cache'),
      'apps/prod/cache/cache.yaml': deployment('cache'),
      'apps/prod/db/db.yaml': broken('db'),
    },
    UNLISTED,
  ],
  [
    'a folder whose Application is commented out',
    {
      ...ROOT,
      'argo/web.yaml': `${ROOT['argo/web.yaml']}# ---\n#     path: ./db/prod\n`,
      'db/prod/db.yaml': broken('db'),
    },
    'commented out at argo/web.yaml:9:1',
  ],
  [
    'a folder that only a dry run with an unknown path may name',
    { ...APPLIES_K8S, 'try.sh': 'kubectl apply --dry-run=server -f "$1"', 'legacy/db.yaml': broken('db') },
    UNLISTED,
  ],
  ['a folder that no command names', { ...APPLIES_K8S, 'legacy/db.yaml': broken('db') }, UNLISTED],
  ['a kustomization that no command builds', { ...APPLIES_K8S, ...overlay('extra', broken('db')) }, UNLISTED],
  ['an example beside a chart', { ...chart('web', deployment('web')), 'examples/db.yaml': broken('db') }, UNLISTED],
  ['a folder that no Application names', { ...ROOT, 'apps/db/db.yaml': broken('db') }, UNLISTED],
  [
    'what an Application deploys that no root lists',
    { ...ROOT, 'parked/db.yaml': application('db', 'apps/db'), 'apps/db/db.yaml': broken('db') },
    UNLISTED,
  ],
  [
    'an overlay that a kustomization has commented out',
    {
      'all/kustomization.yaml': kustomization('- ../prod', '# - ../staging'),
      ...overlay('prod', deployment('web')),
      ...overlay('staging', broken('db')),
    },
    'commented out at all/kustomization.yaml:3:1',
  ],
  [
    'an overlay whose command is commented out',
    {
      Makefile: makefile('kubectl apply -k prod', '# kubectl apply -k staging'),
      ...overlay('prod', deployment('web')),
      ...overlay('staging', broken('web')),
    },
    'commented out at Makefile:3:1',
  ],
  [
    'the CI values of a vendored chart',
    {
      ...chart('vendor/web', deployment('web').replace('replicas: 1', 'replicas: {{ .Values.count }}'), 'count: 1'),
      'vendor/web/ci/bad-values.yaml': 'count: -1',
    },
    "the values of a vendored chart's test",
  ],
  [
    'a repository in which only a test applies anything',
    { 'hack/e2e.sh': 'kubectl apply -f mock', 'mock/web.yaml': deployment('web'), 'k8s/db.yaml': broken('db') },
    UNLISTED,
  ],
])('a fault in %s does not fail', (_, files, reason) => expect(gradeOf(files)).toBe(reason))

test.each([
  ['a repository without evidence', { 'k8s/web.yaml': deployment('web'), 'examples/db.yaml': broken('db') }],
  [
    'a folder test beside a folder prod',
    { ...APPLIES_K8S, 'manifests/prod/db.yaml': deployment('db'), 'manifests/test/db.yaml': broken('db') },
  ],
  [
    'a file beside the one that a command applies',
    { ...APPLIES_K8S, Makefile: makefile('kubectl apply -f k8s/web.yaml'), 'k8s/db.yaml': broken('db') },
  ],
  ['an environment that another repository may deploy', { ...APPLIES_K8S, ...overlay('overlays/prod', broken('db')) }],
  ['a folder that a person applies once', { ...ROOT, 'bootstrap/db.yaml': broken('db') }],
  ['the defaults of a chart', { ...APPLIES_K8S, ...chart('charts/db', broken('db')) }],
  [
    'a kustomization that the pipeline only validates',
    {
      ...APPLIES_K8S,
      Makefile: makefile('kubectl apply -f k8s', 'kustomize build extra'),
      ...overlay('extra', broken('db')),
    },
  ],
  [
    'a repository whose script applies no workload',
    { Makefile: makefile('kubectl apply -f setup'), 'setup/a.yaml': configMap('a'), 'k8s/db.yaml': broken('db') },
  ],
  [
    'a repository whose command has an unknown path',
    { ...APPLIES_K8S, 'deploy.sh': 'kubectl apply -f "$1"', 'other/db.yaml': broken('db') },
  ],
  [
    'an overlay that a comment tells the reader to apply',
    {
      Makefile: makefile('kubectl apply -k dev', '# For production, run kubectl apply -k prod'),
      ...overlay('dev', deployment('web')),
      ...overlay('prod', broken('web')),
    },
  ],
  [
    'an Application outside a root that lists only a minority',
    {
      ...ROOT,
      'db/argo.yaml': ['db', 'cache', 'queue'].map((name) => application(name, `apps/${name}`)).join('---\n'),
      'apps/db/db.yaml': broken('db'),
      'apps/cache/cache.yaml': deployment('cache'),
      'apps/queue/queue.yaml': deployment('queue'),
    },
  ],
])('a fault in %s is a question, and fails once the repository is confirmed', (_, files) => {
  expect(run(files).exit).toBe(0)
  expect(gradeOf(confirmed(files))).toBe('error')
})

test.each([
  ['an example in the folder that a command applies', { ...APPLIES_K8S, 'k8s/db.example.yaml': broken('db') }],
  ['the folder that a command applies', { ...APPLIES_K8S, 'k8s/db.yaml': broken('db') }],
  [
    'a subfolder of one that is applied recursively',
    { ...APPLIES_K8S, Makefile: makefile('kubectl apply -R -f k8s'), 'k8s/db/db.yaml': broken('db') },
  ],
  [
    'a base that a command applies, although an unused overlay includes it',
    {
      Makefile: makefile('kubectl apply -k base'),
      ...overlay('base', broken('db')),
      'big/kustomization.yaml': kustomization('- ../base'),
    },
  ],
  [
    'a hidden folder that a command applies',
    { Makefile: makefile('kubectl apply -f .ops'), '.ops/db.yaml': broken('db') },
  ],
  [
    'a file in .github that a command applies',
    { Makefile: makefile('kubectl apply -f .github/db.yaml'), '.github/db.yaml': broken('db') },
  ],
  [
    'a chart in a hidden folder that a command installs',
    { Makefile: makefile('helm install db .ci/db'), ...chart('.ci/db', broken('db')) },
  ],
  ['what a root deploys', { ...ROOT, 'apps/web/db.yaml': broken('db') }],
  [
    'one of two Applications without a root',
    { ...ROOT, 'root.yaml': '', 'other/db.yaml': application('db', 'apps/db'), 'apps/db/db.yaml': broken('db') },
  ],
  [
    'a chart that is invalid with its CI values',
    {
      ...chart('web', deployment('web').replace('replicas: 1', 'replicas: {{ .Values.count }}'), 'count: 1'),
      'web/ci/bad-values.yaml': 'count: -1',
    },
  ],
])('a fault in %s fails', (_, files) => expect(gradeOf(files)).toBe('error'))

test('a path that the user names is checked as if it were deployed', () =>
  expect(gradeOf({ ...APPLIES_K8S, 'legacy/db.yaml': broken('db') }, { paths: ['legacy'] })).toBe('error'))

test('only the template of a script is excused, and not the files beside it', () => {
  const files = {
    'k8s/tenant_template.yaml': configMap('"{tenant}-limits"'),
    'k8s/new_tenant.py': 'print(open("tenant_template.yaml").read().format(tenant="a"))',
  }
  expect(gradeOf(files)).toMatch(/^a template of k8s\/new_tenant\.py:1/)
  const errors = run({ ...files, 'k8s/db.yaml': broken('db') }).findings.filter(({ severity }) => severity === 'error')
  expect(errors).toMatchObject([{ file: 'k8s/db.yaml' }])
})

test('the JSON says what was taken to be deployed, and why', () => {
  const { applications } = run({ ...APPLIES_K8S, 'legacy/db.yaml': deployment('db') })
  expect(applications).toMatchObject([
    { name: 'k8s', evidence: { deployed: true, reason: expect.stringMatching(/^kubectl apply at Makefile:2/) } },
    { name: 'legacy', evidence: { deployed: false, reason: UNLISTED } },
  ])
})

test.each([
  ['.out', { '.gitignore': '.out' }, []],
  ['.ops', {}, ['.ops']],
  ['testdata', {}, []],
])('%s stays unchecked although a command applies it', (folder, more, exclude) => {
  const files = {
    ...APPLIES_K8S,
    ...more,
    'deploy.sh': `kubectl apply -f ${folder}`,
    [`${folder}/db.yaml`]: broken('db'),
  }
  expect(run(files, { exclude }).applications).toMatchObject([{ name: 'k8s' }])
})

const failingRules = (files, options = {}) =>
  run(files, options).findings.flatMap(({ severity, ruleName }) => (severity === 'error' ? ruleName : []))

test('a bare image name in a kustomization awaits an overlay, unless it is named, a near miss or deployed by Argo CD', () => {
  const base = (image) => overlay('base', deployment('web', image))
  expect(failingRules(base('shop-api'))).toEqual([])
  expect(failingRules(base('ngnix'))).toEqual(['not-ready'])
  expect(failingRules(base('shop-api'), { paths: ['base'] })).toEqual(['not-ready'])
  expect(failingRules({ ...ROOT, ...overlay('apps/web', deployment('web', 'shop-api')) })).toEqual(['not-ready'])
})

test.each([
  ['/spec/template/spec/containers/0/image', []],
  ['/spec/replicas', ['not-ready']],
])('a placeholder for an image, in an Application that ignores %s', (pointer, expected) => {
  const ignored = `  ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [${pointer}]}]\n`
  const files = {
    ...ROOT,
    'argo/web.yaml': application('web', 'apps/web') + ignored,
    'apps/web/web.yaml': deployment('web', 'acme/web:<VERSION>'),
  }
  expect(failingRules(files)).toEqual(expected)
})

test('a folder test above the repository does not hide the tier in it', () => {
  const inside = {
    ...APPLIES_K8S,
    '.git/HEAD': '',
    'manifests/prod/db.yaml': deployment('db'),
    'manifests/test/db.yaml': broken('db'),
  }
  const files = Object.fromEntries(Object.entries(inside).map(([path, text]) => [`test/shop/${path}`, text]))
  expect(failingRules(confirmed(files, 'test/shop'), { paths: ['test/shop'] })).toHaveLength(1)
})

test.each([
  ['ENC[AES256_GCM,data:abc,type:str]', 'sops: {version: 3.9.0}', []],
  ['encrypted', '', ['missing-key']],
])('the key %s of a Secret is judged only if SOPS has not encrypted it', (key, sops, expected) => {
  const pod = `apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: web, image: 'acme/web:1', env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: '${key}'}}}]}]}
${sops}`
  const secret = '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {user: shop}}'
  expect(failingRules({ 'pod.yaml': pod, 'db.yaml': secret })).toEqual(expected)
})

test.each(['work/shop', 'dev/shop'])('the path %s of the repository does not name a tier that a root lists', (root) => {
  const inside = {
    '.git/HEAD': '',
    'argo/web.yaml': application('web', 'apps/web'),
    'apps/web/web.yaml': deployment('web'),
    'infra/prod/db.yaml': broken('db'),
  }
  const files = Object.fromEntries(Object.entries(inside).map(([path, text]) => [`${root}/${path}`, text]))
  expect(gradeOf(confirmed(files, root), { paths: [root] })).toBe('error')
})

test.each([
  [['hack/e2e-test.sh'], 'error'],
  [['hack/deploy.sh'], UNLISTED],
  [['hack/e2e-test.sh', 'hack/deploy.sh'], UNLISTED],
])('in a confirmed repository, a fault in what %j leave out: %s', (scripts, expected) => {
  const files = {
    ...Object.fromEntries(scripts.map((script) => [script, 'kubectl apply -k web'])),
    ...overlay('web', deployment('web')),
    ...overlay('db', broken('db')),
  }
  expect(gradeOf(files)).toBe(UNLISTED)
  expect(gradeOf(confirmed(files))).toBe(expected)
})
