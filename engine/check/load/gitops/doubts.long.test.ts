/** Which applications of Flux and Argo CD are known, and what answers the questions about the others. `§` stands for the dollar sign. */
import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import '../../../parts/extras.ts'
import { check } from '../../../index.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { loadDeployedSources } from '../deployed/deployed-sources.ts'
import { chartAt, yaml } from '../fixtures.ts'
import { argoApplication, CLONE_URL, fluxSource, helmRelease, kustomization } from './fixtures.ts'

const withDollars = (files) =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [path, text.replaceAll('§', '$')]))

const load = (files, paths = ['.']) =>
  loadDeployedSources({ ...memoryFiles(withDollars(files), '/repo'), gitRemotes: () => [CLONE_URL] }, { paths })
    .applications

/** The last part of the name of each application that has doubts. */
const doubted = (files, paths?) =>
  load(files, paths)
    .filter(({ doubts = [] }) => doubts.length > 0)
    .map(({ name }) => name.split(/[ /]/).at(-1))
    .sort()

const INVALID_LABEL = 'metadata: {labels: {stage: "a b"}}'
const INVALID = yaml('ConfigMap flux-system/web', INVALID_LABEL)
const VALID = yaml('ConfigMap flux-system/other')

/** The severity of the finding about `INVALID_LABEL`. */
function severityWith(files, config?, paths?) {
  const all = withDollars({ ...files, ...(config && { 'kubefold.yaml': config }) })
  const { findings } = check({ files: all, paths }, { static: true })
  return findings.find(({ rule, message }) => rule === 'invalid-manifest' && message.includes('"a b"'))?.severity
}

/** The suggested lines of `kubefold.yaml`, with their blanks filled in. */
function answerTo(files) {
  const doubts = load(files).flatMap(({ doubts = [], fileDoubts = new Map() }) => [...doubts, ...fileDoubts.values()])
  const { config } = doubts.find(({ question }) => question?.config).question
  return config.replaceAll('VALUE', 'a').replace('FILE', 'known.yaml')
}

const CHART = chartAt('chart', INVALID)

describe('a repository that is followed fully', () => {
  test.each([
    [
      'Flux',
      {
        'clusters/prod/all.yaml': kustomization('apps', 'wait: true, postBuild: {substitute: {A: b}}'),
        'clusters/dev/all.yaml': kustomization('web'),
        'apps/all.yaml': kustomization('web') + helmRelease('install: {remediation: {retries: 3}}'),
        'web/all.yaml': INVALID,
        ...CHART,
      },
    ],
    [
      'Argo CD',
      {
        'root.yaml': argoApplication('apps', 'syncPolicy: {automated: {}}'),
        'apps/web.yaml': argoApplication('web'),
        'web/all.yaml': INVALID,
      },
    ],
  ])('keeps its errors with %s', (_tool, files) => {
    expect(doubted(files)).toEqual([])
    expect(severityWith(files)).toBe('error')
  })
})

describe('fields', () => {
  test.each([
    [kustomization('apps', 'transformers: [a]'), ['apps', 'web']],
    [kustomization('apps', 'postBuild: {substituteFiles: [a]}'), ['apps', 'web']],
    [kustomization('apps', 'ignore: [{paths: [/spec]}]'), ['apps', 'web']],
    [kustomization('apps', 'constructor: a'), ['apps', 'web']],
    [kustomization('apps', 'retryInterval: 1m, transformers: null'), []],
  ])('one that is not understood is a doubt, which children inherit (row %#)', (root, expected) =>
    expect(
      doubted({ 'clusters/prod/all.yaml': root, 'apps/all.yaml': kustomization('web'), 'web/all.yaml': VALID }),
    ).toEqual(expected),
  )

  test.each([
    [helmRelease('upgrade: {fieldOfNewerVersion: true}'), ['db']],
    [helmRelease('upgrade: {preserveValues: true}'), []],
    [helmRelease('postRenderers: [{exec: a}]'), ['db']],
    [helmRelease('values: {anything: {at: all}}'), []],
    [argoApplication('db', `sources: [{repoURL: '${CLONE_URL}', path: chart, helm: {postRenderer: a}}]`), ['db']],
    [argoApplication('db', `sources: [{repoURL: '${CLONE_URL}', path: chart, helm: {releaseName: a}}]`), []],
  ])('of a release (row %#)', (release, expected) =>
    expect(doubted({ 'clusters/prod/all.yaml': release, ...CHART })).toEqual(expected),
  )
})

describe('a parent that could not be followed', () => {
  const OCI = 'sourceRef: {kind: OCIRepository, name: fleet}'
  const repository = (parent) => ({
    'k8s/clusters/prod/all.yaml': parent,
    'k8s/apps/live/all.yaml': kustomization('web', 'path: k8s/web'),
    'k8s/web/all.yaml': VALID,
  })
  const CHILDREN = ['live', 'web']
  const ofChildren = (files, paths?) => doubted(files, paths).filter((name) => CHILDREN.includes(name))

  test.each([
    ['an artifact of a subfolder', kustomization('root', `path: ./apps/live, ${OCI}`), CHILDREN],
    ['the whole of an artifact', kustomization('root', `path: ./, ${OCI}`), CHILDREN],
    ['another path of an artifact', kustomization('root', `path: ./infra, ${OCI}`), []],
    ['a Bucket', kustomization('root', 'path: k8s/apps, sourceRef: {kind: Bucket, name: a}'), CHILDREN],
    ['a variable in the path', kustomization('root', 'path: "k8s/apps/§{STAGE}"'), CHILDREN],
    ['a variable in another path', kustomization('root', 'path: "k8s/infra/§{STAGE}"'), []],
    [
      'another git repository',
      kustomization('root', 'path: apps/live, sourceRef: {kind: GitRepository, name: other}') +
        fluxSource('GitRepository', 'other', 'url: "https://git.example.com/other"'),
      [],
    ],
    ['a plugin', argoApplication('root', `source: {repoURL: '${CLONE_URL}', path: k8s/apps, plugin: {}}`), CHILDREN],
    [
      'a generator that asks a service',
      yaml(
        'ApplicationSet.argoproj.io argocd/root',
        `spec: {generators: [{pullRequest: {}}], template: {spec: {source: {repoURL: '${CLONE_URL}', path: 'k8s/apps/{{branch}}'}}}}`,
      ),
      CHILDREN,
    ],
  ])('%s', (_title, parent, expected) => expect(ofChildren(repository(parent))).toEqual(expected))

  test('casts no doubt on the root itself, or on a path that the user named', () => {
    const files = repository(kustomization('root', `path: ./, ${OCI}`))
    expect(doubted(files)).toEqual(CHILDREN)
    expect(ofChildren(files, ['k8s/clusters', 'k8s/apps/live'])).toEqual([])
    expect(ofChildren(files, ['k8s'])).toEqual(CHILDREN)
  })

  test('may supply the fields that its children lack', () => {
    const files = repository(kustomization('root', `path: ./apps/live, interval: 1m, prune: true, ${OCI}`))
    const { findings } = check({ files }, { static: true })
    const invalid = findings.filter(({ rule }) => rule === 'invalid-manifest')
    expect(new Set(invalid.map(({ severity }) => severity))).toEqual(new Set(['warning']))
  })
})

describe('an Application that no root lists', () => {
  const files = {
    'root/root.yaml': argoApplication('apps'),
    'apps/other.yaml': argoApplication('other'),
    'other/all.yaml': VALID,
    'web/all.yaml': INVALID,
  }
  const unlisted = { ...files, 'prod/web.yaml': argoApplication('web') }

  test('does not fail, even in a folder that is named like an environment', () =>
    expect(severityWith(unlisted)).toBe('warning'))

  test.each([
    ['a command applies it', { ...unlisted, 'deploy.sh': 'kubectl apply -f prod/web.yaml' }],
    ['it is in bootstrap/', { ...files, 'bootstrap/web.yaml': argoApplication('web') }],
    ['the user confirms it', { ...unlisted, 'kubefold.yaml': 'confirm: [web]' }],
  ])('fails if %s', (_title, known) => expect(severityWith(known)).toBe('error'))
})

describe('values and variables', () => {
  const CIPHERTEXT = '"ENC[AES256_GCM,data:a,iv:a,tag:a,type:str]"'
  const secret = (key, value) =>
    yaml(
      'Secret flux-system/settings',
      `stringData: {${key}: ${value}}${value === CIPHERTEXT ? ', sops: {mac: a}' : ''}`,
    )
  const FROM = '[{kind: Secret, name: settings}]'
  const DECRYPTS = 'decryption: {provider: sops}'

  test.each([
    ['is not in the input', ''],
    ['is encrypted', secret('values.yaml', CIPHERTEXT)],
    ['is empty', yaml('Secret flux-system/settings')],
  ])('a Secret with values that %s is a question, which its answer settles', (_title, held) => {
    const files = {
      ...CHART,
      'clusters/prod/all.yaml': kustomization('apps', DECRYPTS),
      'apps/all.yaml': helmRelease(`valuesFrom: ${FROM}`) + held,
    }
    expect(doubted(files)).toEqual(['db'])
    expect(severityWith(files)).toBe('warning')
    expect(severityWith(files, undefined, ['clusters/prod'])).toBe('error')
    expect(severityWith({ ...files, 'known.yaml': secret('values.yaml', '"{}"') }, answerTo(files))).toBe('error')
  })

  test('a misspelt ConfigMap with values is a mistake, and no doubt', () => {
    const release = helmRelease('valuesFrom: [{kind: ConfigMap, name: settings}]')
    const apps = release + yaml('ConfigMap flux-system/setings')
    expect(doubted({ ...CHART, 'clusters/prod/all.yaml': kustomization('apps'), 'apps/all.yaml': apps })).toEqual([])
  })

  const substituting = (files, held = '') => ({
    'clusters/prod/all.yaml': kustomization('apps', `postBuild: {substituteFrom: ${FROM}}`) + held,
    ...files,
  })
  const labelledWith = (text) =>
    yaml('ConfigMap flux-system/host', `metadata: {labels: {stage: "a b", host: "${text}"}}`)
  const usesHost = (fields = '', text = '§{HOST}') =>
    yaml('ConfigMap flux-system/host', `data: {a: "${text}"}, ${fields}`)

  test.each([
    ['is not in the input', '', '§{HOST}'],
    ['may replace its default', '', '§{HOST:=a}'],
    ['is encrypted', secret('HOST', CIPHERTEXT), '§{HOST}'],
  ])('a variable that %s is a question, which its answer settles', (_title, held, text) => {
    const files = substituting({ 'apps/all.yaml': labelledWith(text) }, held)
    expect(
      severityWith(substituting({ 'apps/all.yaml': usesHost(INVALID_LABEL, text) }, held)),
      'in another field',
    ).toBe('error')
    expect(severityWith(files)).toBe('warning')
    expect(severityWith(files, answerTo(files))).toBe('error')
    expect(severityWith(files, undefined, ['clusters/prod'])).toBe('error')
  })

  test('an unknown variable does not hide the other questions of its file', () => {
    const root = kustomization('apps', `transformers: [a], postBuild: {substituteFrom: ${FROM}}`)
    const files = withDollars({ 'clusters/prod/all.yaml': root, 'apps/all.yaml': labelledWith('§{HOST}') })
    const { findings, questions } = check({ files }, { static: true })
    const index = findings.findIndex(({ message }) => message.includes('"a b"'))
    const awaited = questions.filter(({ awaiting }) => awaiting.includes(index))
    expect(awaited.map(({ config }) => config).sort()).toEqual(['confirm: [apps]', 'variables: {HOST: VALUE}'])
  })

  test('an unknown variable leaves the other files known', () =>
    expect(severityWith(substituting({ 'apps/host.yaml': usesHost(), 'apps/web.yaml': INVALID }))).toBe('error'))

  test('only the children that use an unknown variable inherit the doubt', () => {
    const releases = helmRelease('values: {host: "§{HOST}"}') + helmRelease('', 'cache')
    expect(doubted(substituting({ ...CHART, 'apps/all.yaml': releases }))).toEqual(['db'])
  })
})

test.each([
  ['gotk-components.yaml', 'GitRepository', ['apps']],
  ['generated.yaml', 'OCIRepository', ['apps']],
  ['generated.yaml', 'GitRepository', []],
])('another program may supply the missing %s of a %s', (file, kind, expected) => {
  const root = kustomization('apps', `sourceRef: {kind: ${kind}, name: flux-system}`)
  const files = { 'clusters/prod/all.yaml': root, 'apps/kustomization.yaml': `resources: [${file}]` }
  expect(doubted(files)).toEqual(expected)
})

describe('generators', () => {
  const withSet = (generator, annotation = 'a') => ({
    'set.yaml': yaml(
      'ApplicationSet.argoproj.io argocd/set',
      `spec: {generators: [${generator}], template: {metadata: {name: web, annotations: {a: '${annotation}'}}, spec: {project: default,
        destination: {name: in-cluster}, source: {repoURL: '${CLONE_URL}', path: web}}}}`.replace(/\n/g, ''),
    ),
    'web/all.yaml': INVALID,
  })
  const LIST = '{list: {elements: [{name: a}]}}'
  const SELECTED = '{clusters: {selector: {matchLabels: {a: b}}}}'

  test.each([
    [`{merge: {mergeKeys: [name], generators: [${LIST}, ${SELECTED}]}}`, ['set', 'web']],
    [`${LIST}, ${SELECTED}`, []],
    ['{list: {elements: [{name: a}], elementsFile: a}}', ['set', 'web']],
    ['{clusters: {}}', []],
  ])('%s', (generator, expected) => expect(doubted(withSet(generator))).toEqual(expected))

  test('the labels of a cluster without a Secret are a question, which its answer settles', () => {
    const files = withSet('{clusters: {}}', '{{metadata.labels.stage}}')
    const cluster = yaml(
      'Secret argocd/local',
      `metadata: {labels: {argocd.argoproj.io/secret-type: cluster, stage: a}}, stringData: {name: in-cluster, server: 'https://kubernetes.default.svc'}`,
    )
    expect(severityWith(files)).toBe('warning')
    expect(severityWith({ ...files, 'known.yaml': cluster }, answerTo(files))).toBe('error')
  })
})

describe('an app of apps', () => {
  test('rendered with its defaults is a question, which its answer settles', () => {
    const files = { ...chartAt('apps', argoApplication('web')), 'web/all.yaml': INVALID }
    expect(severityWith(files)).toBe('warning')
    expect(severityWith(files, 'confirm: [apps]')).toBe('error')
    expect(doubted(files, ['apps'])).toEqual([])
  })

  const withoutNamespace = (name, namespace) =>
    argoApplication(name, `destination: {name: in-cluster, namespace: ${namespace}}`).replace(
      ',"namespace":"argocd"}',
      '}',
    )
  const LISTED = withoutNamespace('web', 'shop') + withoutNamespace('apps', 'argo')

  test.each([
    ['chart', chartAt('apps', LISTED)],
    ['folder', { 'apps/all.yaml': LISTED }],
  ])('that lists itself in a %s deploys each Application once', (_title, files) => {
    const applications = load({ ...files, 'web/all.yaml': VALID })
    expect(applications.map(({ name }) => name)).toEqual(['Application web', 'Application apps'])
    expect(applications.flatMap(({ doubts = [] }) => doubts)).toEqual([])
  })
})
