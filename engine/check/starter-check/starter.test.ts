import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { manifest, workload } from '../checks/exhaustive-fixtures.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { indexManifests } from '../model/objects/inventory.ts'
import { EMPTY, starterFor, textOf } from './fixtures.ts'
import { checkNameFrom, rankApplications, sourcesOf } from './sources.ts'
import { starterNotes } from './starter-check.ts'
import { starterCheckText } from './template.ts'

const manifestsOf = (objects: readonly object[], file = 'app.yaml') => readManifests(textOf(objects), file).manifests
const workloadsOf = (objects: readonly object[]) => indexManifests(manifestsOf(objects)).workloads

const CLAIM = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }

test.each([
  [{ replicas: 1 }, 'http://web/', 'always'],
  [{ replicas: 1, pod: { volumes: [{ name: 'tmp', emptyDir: {} }] } }, 'http://web/', 'always'],
  [{ replicas: 1 }, 'web:80', 'eventually'],
  [{ replicas: 1, kind: 'StatefulSet' }, 'http://web/', 'eventually'],
  [{ replicas: 1, spec: { strategy: { type: 'Recreate' } } }, 'http://web/', 'eventually'],
  [{ replicas: 1, pod: CLAIM }, 'http://web/', 'eventually'],
  [{ replicas: 2, pod: CLAIM }, 'web:80', 'always'],
  [{ replicas: 1, kind: 'DaemonSet' }, 'web:80', 'always'],
])('the requests to a workload with %j at %s are expected to succeed: %s', (fields, url, form) => {
  const targets = [{ source: { name: 'web', url, rate: '1/s' }, workload: workloadsOf(workload('web', fields))[0] }]
  expect(starterCheckText({ ...EMPTY, targets })).toMatch(new RegExp(`- ${form}: \\w+\\('web'`))
})

test.each([
  [{ sources: [{ path: 'a', namespace: 'shop' }] }, '- {path: a, namespace: shop}\n'],
  [{ sources: [{ chart: 'a', values: [], set: ['b=c'] }] }, '- {chart: a, set: ["b=c"]}\n'],
  [{ rules: [{ match: 'web' }] }, 'is wrong.\n  - {match: web}\n'],
  [
    { rules: [{ match: 'a', paths: { '/*': { calls: ['b:1'] } } }] },
    '- match: a\n    paths:\n      "/*": {calls: ["b:1"]}\n',
  ],
  [{ targets: [{ source: { name: 'a', url: 'a:1', rate: '1/s', retries: 2 } }] }, '"a:1", rate: 1/s, retries: 2}\n'],
  [{ images: ['web:*'] }, '  # images:\n'],
  [
    { restarted: [{ kind: 'Deployment', name: 'a', namespace: 'shop' }] },
    '- run: kubectl rollout restart deployment/a -n shop\n',
  ],
  [
    { restarted: [{ kind: 'Deployment', name: 'a: b', namespace: 'default' }] },
    `- run: "kubectl rollout restart 'deployment/a: b'"\n`,
  ],
])('a first Check with %j has the line %j', (fields, line) => {
  expect(starterCheckText({ ...EMPTY, ...fields })).toContain(line)
})

test('a first Check restarts what can be restarted, and tests the budget', async () => {
  const budget = manifest('policy/v1', 'PodDisruptionBudget', 'web', {
    spec: { minAvailable: 1, selector: { matchLabels: { app: 'web' } } },
  })
  const [manual] = workload('db', { kind: 'StatefulSet', replicas: 1, spec: { updateStrategy: { type: 'OnDelete' } } })
  const starter = starterFor([
    manual,
    ...workload('idle', { replicas: 0 }),
    ...workload('web', { replicas: 1 }),
    budget,
  ])
  expect(starterNotes(starter)).toEqual([])
  await expect(starter.text).toMatchFileSnapshot('testdata/first-check.yaml')
})

const FILES = memoryFiles({ 'a/web.yaml': '', 'a/b/api.yaml': '', 'c/web.yaml': '' })
const application = (path: string, objects: readonly object[], fields = {}, file = `${path}/web.yaml`) => ({
  type: 'manifests',
  path,
  manifests: manifestsOf(objects, file),
  findings: [],
  ...fields,
})

test('the best application loads without an error, and has the most workloads and then the most objects', () => {
  const [web, service] = workload('web')
  const [api] = workload('api')
  const applications = {
    small: application('a', [web]),
    broken: application('a', [web, api], {
      findings: [{ severity: 'error', rule: 'invalid-manifest', isInconclusive: true }],
    }),
    withService: application('a', [web, service]),
    large: application('a', [web, api]),
    withoutWorkload: application('a', [service]),
    remote: application('missing', [web]),
    forCi: application('a', [web], { ciValues: 'ci/a.yaml' }),
    ofFlux: application('a', [web], { release: { helmOptions: { layers: [{}] } } }),
  }
  const ranked = rankApplications(FILES, Object.values(applications))
  expect(ranked.map((one) => Object.keys(applications).find((name) => applications[name] === one))).toEqual([
    'large',
    'withService',
    'small',
    'broken',
  ])
})

const WEB = workload('web')
const HELM_OPTIONS = { values: ['v.yaml'], set: ['a=b', { name: 'set-file' }] }

test.each([
  [application('a', WEB), [application('c', WEB)], [], [{ path: 'a' }]],
  [application('a', WEB), [application('a/b', WEB)], [], [{ path: 'a/web.yaml' }]],
  [application('a', WEB, {}, 'c/web.yaml'), [], [], [{ path: 'c/web.yaml' }]],
  [application('a', WEB, { type: 'kustomization' }, 'c/web.yaml'), [], [], [{ path: 'a' }]],
  [
    application('a', WEB),
    [],
    [{ chart: 'a' }, { path: 'c', namespace: 'c' }, { path: './a', namespace: 'shop' }],
    [{ path: 'a', namespace: 'shop' }],
  ],
  [
    application('a', WEB, { release: { helmOptions: HELM_OPTIONS } }),
    [],
    [],
    [{ chart: 'a', values: ['v.yaml'], set: ['a=b'] }],
  ],
  [
    application('a', WEB, { release: { helmOptions: { values: [], set: [], name: 'web', namespace: 'shop' } } }),
    [],
    [],
    [{ chart: 'a', values: [], set: [], release: 'web', namespace: 'shop' }],
  ],
])('spec.manifests loads exactly the application (case %#)', (own, others, configured, expected) => {
  expect(sourcesOf(FILES, own, [own, ...others], configured)).toEqual(expected)
})

test.each([
  ['Shop_v2/prod', 'shop-v2-prod'],
  ['.', 'app'],
])('the Check for %s is named %s', (stem, name) => {
  expect(checkNameFrom(stem)).toBe(name)
})
