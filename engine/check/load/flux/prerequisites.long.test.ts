/** What the rest of a cluster denies a Kustomization or a HelmRelease: Namespaces, CRDs, health checks and permissions. */

import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { chartAt, manifest, yaml } from '../fixtures.ts'
import { causesIn, fluxSource, helmRelease, kustomization, loadFluxCluster } from '../gitops/fixtures.ts'
import '../../../parts/index.ts'

const AFTER_WEB = 'dependsOn: [{name: web}]'
const UNRENDERED = kustomization('remote', `path: '\${FOLDER}'`)
const UNKNOWN_VARIABLES = 'postBuild: {substituteFrom: [{kind: Secret, name: by-hand}]}'
const inWeb = (...documents) => ({ 'web/all.yaml': documents.join('') })
const crd = (kind, group = 'example.com', scope = 'Namespaced') =>
  yaml('CustomResourceDefinition crd', `spec: {group: ${group}, scope: ${scope}, names: {kind: ${kind}, plural: all}}`)

/** Leaves out the note about `UNRENDERED`. */
const obstacles = (...input) => causesIn(loadFluxCluster(...input).filter(({ name }) => !name.endsWith('/remote')))

test.each([
  ['after the object', AFTER_WEB, '', 'error prerequisite-comes-later'],
  ['after the object, beside an unrendered Kustomization', AFTER_WEB, UNRENDERED, 'warning prerequisite-comes-later'],
  ['in no particular order', '', '', ''],
  ['when an expression is true', "dependsOn: [{name: web, readyExpr: 'true'}]", '', ''],
  ['after the object, and also with the cluster', AFTER_WEB, crd('Database'), ''],
])('a CRD that is applied %s', (_, spec, more, expected) => {
  const files = { ...inWeb(yaml('Database default/db')), 'crds/all.yaml': crd('Database') }
  expect(obstacles(kustomization('web') + kustomization('crds', spec) + more, files)).toBe(expected)
})

test("Flux's own CRDs may be applied late", () => {
  const files = {
    ...inWeb(fluxSource('Bucket', 'files')),
    'crds/all.yaml': crd('Bucket', 'source.toolkit.fluxcd.io'),
  }
  expect(obstacles(kustomization('web') + kustomization('crds', AFTER_WEB), files)).toBe('')
})

test.each([
  ['Namespaced', 'error no-namespace'],
  ['Cluster', ''],
])('a custom resource without a namespace whose CRD has the scope %s', (scope, expected) =>
  expect(obstacles(kustomization('web') + crd('Database', 'example.com', scope), inWeb(yaml('Database db')))).toBe(
    expected,
  ),
)

const SHOP = yaml('Namespace shop')
const SKIPPED = 'metadata: {annotations: {kustomize.toolkit.fluxcd.io/ssa: ignore}}'
const REMOTE_CLUSTER = 'kubeConfig: {secretRef: {name: edge}}'

test.each([
  ['a Namespace that resembles none', '', SHOP, 'ConfigMap billing/a', 'warning namespace-not-deployed'],
  ['a misspelt Namespace', '', SHOP, 'ConfigMap shpo/a', 'error namespace-not-deployed'],
  ['a misspelt Namespace while suspended', 'suspend: true', SHOP, 'ConfigMap shpo/a', 'warning namespace-not-deployed'],
  ['a misspelt Namespace in another cluster', REMOTE_CLUSTER, SHOP, 'ConfigMap shpo/a', ''],
  ['a repository that creates no Namespace', '', '', 'ConfigMap billing/a', ''],
  ['a repository that declares only a system Namespace', '', yaml('Namespace kube-system'), 'ConfigMap billing/a', ''],
  ['a system Namespace', '', SHOP, 'ConfigMap openshift-dns/a', ''],
  ['the default Namespace', '', SHOP, 'ConfigMap default/a', ''],
  ['a cluster-scoped kind', '', SHOP, 'ClusterRole shpo/a', ''],
  ['a made-up Namespace', UNKNOWN_VARIABLES, SHOP, `ConfigMap \${TEAM}/a`, ''],
])('an object and %s', (_, spec, namespaces, title, expected) =>
  expect(obstacles(kustomization('web', spec) + namespaces, inWeb(yaml(title)))).toBe(expected),
)

test('an object that Flux skips needs no Namespace, and `cluster.existing` leaves Namespaces to the simulation', () => {
  const root = kustomization('web') + SHOP
  const config = { ...DEFAULT_CONFIG, existing: ['dump.yaml'] }
  expect(obstacles(root, inWeb(yaml('ConfigMap shpo/a', SKIPPED)))).toBe('')
  expect(obstacles(root, inWeb(yaml('ConfigMap shpo/a')), { config, existing: [manifest('Secret a')] })).toBe('')
})

test.each([
  ['shpo', ''],
  ['other', 'error namespace-not-deployed'],
])('an object that is assumed in the namespace %s proves only that one', (namespace, expected) => {
  const options = { existing: [manifest(`Secret ${namespace}/a`)] }
  expect(obstacles(kustomization('web') + SHOP, inWeb(yaml('ConfigMap shpo/a')), options)).toBe(expected)
})

test('two missing target Namespaces suggest that some are created by hand', () => {
  const web = (name, target) => kustomization(name, `path: web, targetNamespace: ${target}`)
  expect(obstacles(web('a', 'billing') + web('b', 'monitoring') + SHOP + yaml('Namespace search'))).toBe(
    'warning namespace-not-deployed; warning namespace-not-deployed',
  )
})

test.each([
  ['targetNamespace: shpo', 'error namespace-not-deployed'],
  ['targetNamespace: shpo, suspend: true', 'warning namespace-not-deployed'],
  ['targetNamespace: shpo, install: {createNamespace: true}', ''],
  [`targetNamespace: shpo, releaseName: '\${A}'`, ''],
  ['targetNamespace: shop', ''],
])('the Namespace of a HelmRelease with %s', (spec, expected) =>
  expect(
    obstacles(kustomization('web', UNKNOWN_VARIABLES) + SHOP, { ...inWeb(helmRelease(spec)), ...chartAt('chart') }),
  ).toBe(expected),
)

const ROLE = 'apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole'
const CONFIG_MAP = 'apiVersion: v1, kind: ConfigMap'
const RELEASE = 'apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease'
const OPERATOR = kustomization('db')
const ABSENT = 'health-check-not-deployed'

test.each([
  [`${ROLE}, name: reader`, '', ''],
  [`${ROLE}, name: raeder`, '', `error ${ABSENT} similar-name`],
  [`${ROLE}, name: billing`, '', `warning ${ABSENT}`],
  [`${CONFIG_MAP}, name: settings`, '', 'error health-check-without-namespace'],
  [`${CONFIG_MAP}, name: billing, namespace: default`, '', `error ${ABSENT}`],
  [`${CONFIG_MAP}, name: billing, namespace: default`, UNRENDERED, ''],
  [`${CONFIG_MAP}, name: billing, namespace: kube-system`, '', `warning ${ABSENT}`],
  [`${CONFIG_MAP}, name: billing, namespace: shop`, '', `warning ${ABSENT}`],
  [`${CONFIG_MAP}, name: settings, namespace: shop`, '', `error ${ABSENT} other-namespace`],
  [`${CONFIG_MAP}, name: setings, namespace: default`, OPERATOR, `warning ${ABSENT} similar-name`],
  [`${CONFIG_MAP}, name: flux-system, namespace: default`, '', ''],
  ['apiVersion: v1, kind: Pod, name: db-0, namespace: default', '', ''],
  [`${RELEASE}, name: billing, namespace: shop`, OPERATOR, `error ${ABSENT}`],
])('the health check {%s} (row %#)', (check, more, expected) => {
  const files = {
    ...inWeb(yaml('ConfigMap default/settings'), yaml('ConfigMap kube-system/dns'), yaml('ClusterRole reader')),
    'db/all.yaml': yaml('Database default/db'),
  }
  expect(obstacles(kustomization('web', `healthChecks: [{${check}}]`) + more, files)).toBe(expected)
})

const CHECKS_DB =
  'healthChecks: [{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, name: db, namespace: flux-system}]'

test.each([
  [CHECKS_DB, AFTER_WEB, 'error waits-for-dependent'],
  [CHECKS_DB, '', ''],
  ['wait: true, healthCheckExprs: [{kind: Certificate}]', AFTER_WEB, 'error waits-for-dependent'],
  ['wait: true, healthChecks: [{kind: Deployment, name: absent}]', '', ''],
  ['wait: false', AFTER_WEB, ''],
])('a parent with {%s} and a child with {%s}', (parent, child, expected) => {
  const files = { ...inWeb(kustomization('db', child)), 'db/all.yaml': yaml('ConfigMap default/db') }
  expect(obstacles(kustomization('web', parent), files)).toBe(expected)
})

const controller = (args, name = 'kustomize-controller') =>
  yaml(`Deployment flux-system/${name}`, `spec: {template: {spec: {containers: [{args: [${args}]}]}}}`)

test.each([
  ['--no-cross-namespace-refs', 'default', 'error cross-namespace-source'],
  ['--no-cross-namespace-refs, --log-level=info', 'default', 'error cross-namespace-source'],
  ['--no-cross-namespace-refs=true, --no-cross-namespace-refs=false', 'default', ''],
  ['--no-cross-namespace-refs=true', 'flux-system', ''],
  ['--log-level=info', 'default', ''],
])('with the flags %s, a Kustomization in %s uses the bootstrap source', (args, namespace, expected) => {
  const web = kustomization('web', 'sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}')
  const root = web.replace('"namespace":"flux-system"', `"namespace":"${namespace}"`)
  expect(obstacles(root + controller(args) + fluxSource('GitRepository', 'flux-system'))).toBe(expected)
})

const ACCOUNT = yaml('ServiceAccount flux-system/deployer')
const DEPLOYER = '{kind: ServiceAccount, name: deployer, namespace: flux-system}'
const binding = (title, role, subject = DEPLOYER) => {
  const [kind, name] = role.split(' ')
  return yaml(title, `roleRef: {kind: ${kind}, name: ${name}}, subjects: [${subject}]`)
}
const rules = (verbs, more = '') => `rules: [{apiGroups: [''], resources: [configmaps], verbs: [${verbs}], ${more}}]`
const ownRole = (fields) => yaml('Role default/writer', fields) + binding('RoleBinding default/b', 'Role writer')
const VIEWER = binding('ClusterRoleBinding b', 'ClusterRole view')
const labelledRole = (label) => yaml('ClusterRole more', `metadata: {labels: {${label}: 'true'}}, ${rules("'*'")}`)

test.each([
  ['both verbs', ownRole(rules('create, patch')), true],
  ['only patch', ownRole(rules('patch')), false],
  ['only create', ownRole(rules('create')), false],
  ['a rule for another name', ownRole(rules("'*'", 'resourceNames: [other]')), false],
  ['a namesake of its Role', ownRole(rules('get')) + yaml('Role kube-system/writer', rules("'*'")), false],
  ['another Role', ownRole(rules('get')) + yaml('Role default/other', rules("'*'")), false],
  ['an unknown Role with the name of a built-in one', binding('RoleBinding default/b', 'Role view'), true],
  ['a binding in another namespace', binding('RoleBinding kube-system/b', 'ClusterRole admin'), false],
  ['a ClusterRoleBinding', binding('ClusterRoleBinding b', 'ClusterRole admin'), true],
  [
    'a binding of its group',
    binding('ClusterRoleBinding b', 'ClusterRole admin', "{kind: Group, name: 'system:serviceaccounts:flux-system'}"),
    true,
  ],
  ['a binding of another user', binding('ClusterRoleBinding b', 'ClusterRole admin', '{kind: User, name: ann}'), false],
  [
    'an aggregated role',
    yaml('ClusterRole all', 'aggregationRule: {}') + binding('RoleBinding default/b', 'ClusterRole all'),
    true,
  ],
  ['an addition to a built-in role', VIEWER + labelledRole('rbac.authorization.k8s.io/aggregate-to-view'), true],
  ['a role that adds to none', VIEWER + labelledRole('team'), false],
])('an impersonated account with %s', (_, rbac, isAllowed) =>
  expect(
    obstacles(
      kustomization('web', 'serviceAccountName: deployer') + ACCOUNT + rbac,
      inWeb(yaml('ConfigMap default/a')),
    ),
  ).toBe(isAllowed ? '' : 'error forbidden'),
)

test.each([
  ['a misspelt account', 'serviceAccountName: deplyer', '', 'ConfigMap default/a', 'error forbidden'],
  [
    'the default account',
    '',
    controller('--default-service-account, deployer'),
    'ConfigMap default/a',
    'error forbidden',
  ],
  [
    'the flag of another controller',
    '',
    controller('--default-service-account=deployer', 'helm-controller'),
    'ConfigMap default/a',
    '',
  ],
  ['a kind without a CRD', 'serviceAccountName: deployer', '', 'Database default/a', ''],
  ['a kind with a CRD', 'serviceAccountName: deployer', crd('Database'), 'Database default/a', 'warning forbidden'],
  ['a made-up name', `serviceAccountName: deployer, ${UNKNOWN_VARIABLES}`, '', `ConfigMap default/\${A}`, ''],
  [
    'its own Namespace',
    'serviceAccountName: deployer',
    binding('RoleBinding default/b', 'ClusterRole cluster-admin'),
    'Namespace default',
    '',
  ],
  [
    'a cluster-scoped kind',
    'serviceAccountName: deployer',
    binding('RoleBinding default/b', 'ClusterRole cluster-admin'),
    'ClusterRole a',
    'error forbidden',
  ],
])('impersonation with %s', (_, spec, more, title, expected) =>
  expect(obstacles(kustomization('web', spec) + ACCOUNT + more, inWeb(yaml(title)))).toBe(expected),
)

const assuming = (kind, name) => ({ config: { ...DEFAULT_CONFIG, assumed: [{ kind, name }] } })

test('an object that the user assumes satisfies a health check, and a CRD that is applied late', () => {
  const checking = kustomization('web', `healthChecks: [{${CONFIG_MAP}, name: billing, namespace: default}]`)
  expect(obstacles(checking, {}, assuming('ConfigMap', 'billing'))).toBe('')
  const files = { ...inWeb(yaml('Database default/db')), 'crds/all.yaml': crd('Database') }
  const root = kustomization('web') + kustomization('crds', AFTER_WEB)
  expect(obstacles(root, files, assuming('CustomResourceDefinition', 'crd'))).toBe('')
})

test.each([
  ['a bootstrap step', '', { 'bootstrap/README.md': '' }],
  ['a made-up Namespace', kustomization('db', UNKNOWN_VARIABLES), { 'db/all.yaml': yaml(`Namespace \${TEAM}`) }],
  ['a chart with unknown values', helmRelease('valuesFrom: [{kind: Secret, name: by-hand}]'), chartAt('chart')],
])('%s may create a Namespace that looks misspelt', (_, more, files) =>
  expect(obstacles(kustomization('web') + SHOP + more, { ...inWeb(yaml('ConfigMap shpo/a')), ...files })).toBe(
    'warning namespace-not-deployed',
  ),
)

test('a Kustomization with a made-up name may be the one that a health check names', () => {
  const check =
    'healthChecks: [{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, name: billing, namespace: flux-system}]'
  const files = { 'teams/all.yaml': kustomization('team', 'path: web').replace('"team"', `"\${TEAM}"`) }
  expect(obstacles(kustomization('web', check) + kustomization('teams', UNKNOWN_VARIABLES), files)).toBe(
    `warning ${ABSENT}`,
  )
})

test.each([
  ['deployer', 'error forbidden'],
  ['helm-controller', ''],
])('a HelmRelease that impersonates %s, which has no binding', (name, expected) => {
  const files = { ...inWeb(helmRelease(`serviceAccountName: ${name}`)), ...chartAt('chart') }
  expect(obstacles(kustomization('web') + yaml(`ServiceAccount flux-system/${name}`), files)).toBe(expected)
})
