import { expect, test } from 'vitest'
import { application } from '../../engine/check/load/argocd/fixtures.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { checkFiles } from '../helpers/check-files.ts'

const WEB = application('web', 'path: apps/web').replace('project: default', 'project: shop')

const project = (spec: object, metadata: object = { name: 'shop', namespace: 'argocd' }): string =>
  JSON.stringify({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'AppProject',
    metadata,
    spec: { sourceRepos: ['*'], destinations: [{ server: '*', namespace: '*' }], ...spec },
  })

const OTHER_REPOSITORY = { sourceRepos: ['https://git.example.com/other.git'] }

async function severities(files: Record<string, string>): Promise<readonly string[]> {
  const objects = { 'apps/web/settings.yaml': '{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}' }
  return allFindings(await checkFiles({ ...objects, ...files }, '.', '--static'))
    .filter(({ rule }) => rule === 'project-violation' || rule === 'internal-error')
    .map(({ severity }) => severity)
}

test('a project in another folder restricts an Application', async () => {
  const shop = project(OTHER_REPOSITORY, { name: 'shop' })
  expect(await severities({ 'argocd/web.yaml': WEB, 'projects/shop.yaml': shop })).toEqual(['error'])
})

test('a locked default project does not restrict a chart that is installed by hand', async () => {
  const files = {
    'root/Chart.yaml': 'apiVersion: v2\nname: root\nversion: 0.1.0\n',
    'root/values.yaml': 'stage: test',
    'root/values-prod.yaml': 'stage: prod',
    'root/templates/web.yaml': WEB,
    'root/templates/shop.yaml': project({}),
    'root/templates/default.yaml': project({ sourceRepos: [], destinations: [] }, { name: 'default' }),
  }
  expect(await severities(files)).toEqual([])
})

test('a global project that is not in the input may lift a restriction', async () => {
  const settings = `apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-cm, namespace: argocd}
data: {globalProjects: '[{projectName: common, labelSelector: {}}]'}`
  const files = { 'argocd/web.yaml': WEB, 'argocd/shop.yaml': project(OTHER_REPOSITORY), 'argocd/cm.yaml': settings }
  expect(await severities(files)).toEqual(['warning'])
})

test.each([
  ['https://prod.example.com/', []],
  ['<path:clusters/prod#server>', []],
  ['ENC[AES256_GCM,data:AA==,type:str]', []],
  ['https://test.example.com', ['error']],
])('a cluster Secret with the server %s gives %j', async (server, expected) => {
  const files = {
    'argocd/web.yaml': WEB.replace(/server: '.*'/, 'name: prod'),
    'argocd/shop.yaml': project({ destinations: [{ server: 'https://prod.example.com', namespace: '*' }] }),
    'argocd/prod.yaml': `apiVersion: v1
kind: Secret
metadata: {name: prod, namespace: argocd, labels: {argocd.argoproj.io/secret-type: cluster}}
stringData: {name: prod, server: "${server}"}`,
  }
  expect(await severities(files)).toEqual(expected)
})

test('a placeholder in sourceRepos may stand for any repository', async () => {
  const shop = project({ sourceRepos: ['https://git.example.com/<your team>/*'] })
  expect(await severities({ 'argocd/web.yaml': WEB, 'argocd/shop.yaml': shop })).toEqual(['warning'])
})

test('of several definitions, the one with the fewest errors counts', async () => {
  const files = {
    'argocd/web.yaml': WEB,
    'east/shop.yaml': project(OTHER_REPOSITORY),
    'west/shop.yaml': project({ sourceRepos: [], destinations: [] }),
  }
  expect(await severities(files)).toEqual(['warning', 'warning'])
})

test.each([
  [[], ['error']],
  [[{ group: 'cert-manager.io', kind: '*' }], []],
])(
  'a ClusterIssuer without its CRD, under the cluster whitelist %j, gives %j',
  async (clusterResourceWhitelist, expected) => {
    const issuer =
      '{apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: own}, spec: {selfSigned: {}}}'
    const files = {
      'argocd/web.yaml': WEB,
      'argocd/shop.yaml': project({ clusterResourceWhitelist }),
      'apps/web/issuer.yaml': issuer,
    }
    expect(await severities(files)).toEqual(expected)
  },
)

test.each([
  [undefined, []],
  [[], ['error', 'error']],
])('the default project with the lists %j gives %j', async (list, expected) => {
  const files = {
    'argocd/web.yaml': application('web', 'path: apps/web'),
    'argocd/default.yaml': project({ sourceRepos: list, destinations: list }, { name: 'default' }),
  }
  expect(await severities(files)).toEqual(expected)
})
