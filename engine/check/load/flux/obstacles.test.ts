/** What the recordings cannot show: inputs that are incomplete, and what is known about the installed Flux. */
import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { withExistingPrerequisites } from '../../changes/select/existing-prerequisites.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { loadSources } from '../discovery/discover.ts'

const object = (apiVersion, kind, name, fields = {}, namespace = 'flux-system') =>
  `---\n${JSON.stringify({ apiVersion, kind, metadata: { name, namespace }, ...fields })}\n`
const kustomization = (name, spec = {}) =>
  object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', name, {
    spec: { path: name, sourceRef: { kind: 'GitRepository', name: 'flux-system' }, ...spec },
  })
const gitRepository = (name, repository, spec = {}) =>
  object('source.toolkit.fluxcd.io/v1', 'GitRepository', name, {
    spec: { url: `https://git.example.com/${repository}`, ...spec },
  })
const SETTINGS = object('v1', 'ConfigMap', 'settings')

function load(root, others = {}) {
  const files = memoryFiles({ 'clusters/prod/all.yaml': root, 'web/settings.yaml': SETTINGS, ...others }, '/repo')
  return loadSources({ ...files, gitRemotes: () => ['https://git.example.com/deploy'] }, { paths: ['.'] }).applications
}
const reported = (applications) =>
  applications.flatMap(({ findings }) => findings.map(({ severity, rule }) => `${severity} ${rule}`))

test.each([
  ['v1.8.0', [], 'warning'],
  ['v1.8.0', ['--feature-gates=GroupChangeLog=true,StrictPostBuildSubstitutions=true'], 'error'],
  ['v1.9.0', [], 'error'],
])('with kustomize-controller %s and %j, an unset variable has the severity %s', (version, args, severity) => {
  const containers = [{ image: `kustomize-controller:${version}`, args }]
  const controller = object('apps/v1', 'Deployment', 'kustomize-controller', {
    spec: { template: { spec: { containers } } },
  })
  const files = { 'web/settings.yaml': object('v1', 'ConfigMap', 'settings', { data: { zone: `z\${ZONE}` } }) }
  const root = controller + kustomization('web', { postBuild: { substitute: { A: 'a' } } })
  expect(reported(load(root, files))).toEqual([`${severity} unset-variable`])
})

test('a Namespace that comes too late is a warning if a bootstrap step or the base may have created it', () => {
  const root =
    kustomization('web', { targetNamespace: 'shop' }) + kustomization('spaces', { dependsOn: [{ name: 'web' }] })
  const files = { 'spaces/shop.yaml': object('v1', 'Namespace', 'shop') }
  const applications = load(root, files)
  expect(reported(applications)).toEqual(['error reconciliation-blocked'])
  expect(reported(load(root, { ...files, 'bootstrap/README.md': '' }))).toEqual(['warning reconciliation-blocked'])
  expect(reported(withExistingPrerequisites(applications, applications))).toEqual(['warning reconciliation-blocked'])
})

test('an operator may create the object of a health check', () => {
  const root = kustomization('web', { healthChecks: [{ kind: 'StatefulSet', name: 'db', namespace: 'default' }] })
  expect(reported(load(root))).toEqual(['warning reconciliation-blocked'])
  expect(reported(load(root, { 'web/db.yaml': object('example.com/v1', 'Database', 'db') }))).toEqual([])
})

test.each([
  ['view', ['error reconciliation-blocked']],
  ['admin', []],
  ['cluster-admin', []],
])('a ServiceAccount with the built-in role %s gives %j', (name, expected) => {
  const binding = object('rbac.authorization.k8s.io/v1', 'RoleBinding', 'deployer', {
    roleRef: { kind: 'ClusterRole', name },
    subjects: [{ kind: 'ServiceAccount', name: 'deployer' }],
  })
  const root = kustomization('web', { serviceAccountName: 'deployer' })
  expect(reported(load(root + binding + object('v1', 'ServiceAccount', 'deployer')))).toEqual(expected)
  expect(reported(load(root))).toEqual([])
})

const including = (name) =>
  kustomization('web') + gitRepository('flux-system', 'deploy', { include: [{ repository: { name } }] })

test('an included repository that is not fetched is a gap only for a build that reads it', () => {
  const root = including('platform') + gitRepository('platform', 'platform')
  expect(reported(load(root))).toEqual([])
  expect(reported(load(root, { 'web/kustomization.yaml': 'resources: [settings.yaml, ../platform/base]' }))).toEqual([
    'note not-fetched',
  ])
})

test('a repository that includes itself reaches a limit', () => {
  expect(reported(load(including('flux-system')))).toEqual([expect.stringContaining('too-large')])
})
