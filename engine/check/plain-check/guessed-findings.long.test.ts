import { describe, expect, test } from 'vitest'
import { check as checkWithLibrary } from '../../library/check.ts'
import { readConfig } from '../config/read.ts'
import { application, chart, REPOSITORY_URL } from '../load/argocd/fixtures.ts'
import { loadSources } from '../load/discovery/discover.ts'
import { configMap, deployment } from '../load/discovery/fixtures.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { guessesOf } from '../model/findings/grade.ts'
import { checkApplications } from './applications.ts'
import '../../parts/index.ts'

/** `§` stands for the dollar sign. Each problem is given as its severity, its rule and the guesses on which it rests. */
function check(repository, { settings = {}, remotes = [], paths = ['.'] } = {}) {
  const texts = Object.entries(repository).map(([path, text]) => [path, text.replaceAll('§', '$')])
  const files = { ...memoryFiles(Object.fromEntries(texts), '/repo'), gitRemotes: () => remotes }
  const { config } = readConfig(settings)
  const { applications } = loadSources(files, { paths, config })
  const options = { environment: { config, existing: [] }, seed: 1, isStatic: true, lints: [{ all: false }] }
  const results = checkApplications(applications, options)
  // The fixtures do not create the Namespace of their destination.
  const findings = results
    .flatMap((result) => result.findings)
    .filter(({ severity, cause }) => severity !== 'note' && !cause.isArgoDestination)
  const assumptions = results.flatMap((result) => result.assumptions).filter(({ topic }) => topic === 'input')
  return {
    findings,
    problems: [...new Set(findings.map((one) => [one.severity, one.rule, ...guessesOf(one)].join(' ')))],
    assumed: [...new Set(assumptions.map(({ subject }) => subject))],
    deployed: results.flatMap(({ environment, name }) =>
      environment ? `${environment} ${name.split(/[ /]/).at(-1)}` : [],
    ),
  }
}

const under = (root, repository) =>
  Object.entries({ ...repository, '.git/HEAD': '' }).map(([path, text]) => [`${root}/${path}`, text])
const change = (before, after) =>
  checkWithLibrary(
    { files: Object.fromEntries([...under('old', before), ...under('new', after)]), paths: ['new'] },
    { static: true, base: 'old' },
  )

const invalid = (name) => deployment(name).replace('replicas: 1', 'replicas: -1')

describe('a values file that may be common to all environments', () => {
  const BASE = 'root/values-base.yaml'
  const remotes = [REPOSITORY_URL]
  const template = application(
    '{{ $name }}',
    "path: apps/{{ $name }}\nhelm: {valueFiles: ['{{ $.Values.site }}.yaml']}",
  )
  const SITES = {
    'root/Chart.yaml': 'apiVersion: v2\nname: root\nversion: 1.0.0\n',
    'root/templates/apps.yaml': `{{- range $name, $on := .Values.enabled }}\n---\n${template}{{- end }}\n`,
    'root/values.yaml': 'site: ""\nenabled: {web: true}\n',
    [BASE]: 'site: base\nenabled: {queue: true}\n',
    'root/values-prod.yaml': 'site: prod\n',
    ...chart('apps/web'),
    'apps/web/base.yaml': '',
    'apps/web/prod.yaml': '',
    ...chart('apps/queue'),
    'apps/queue/base.yaml': '',
  }
  const BUILDS_EITHER_WAY = { ...SITES, 'apps/queue/prod.yaml': '' }
  const replicas = deployment('main').replace('replicas: 1', 'replicas: {{ .Values.replicas | default 1 }}')

  test('is an environment if the repository builds only then', () => {
    const { problems, assumed, deployed } = check(SITES, { remotes })
    expect(problems).toEqual([])
    expect(assumed).toEqual(['root', BASE])
    expect(deployed).toEqual(['base root', 'base queue', 'base web', 'prod root', 'prod web'])
  })

  test('is common if the repository builds either way', () =>
    expect(check(BUILDS_EITHER_WAY, { remotes }).deployed).toEqual(['prod root', 'prod queue', 'prod web']))

  test('is an environment if fewer applications fail then', () => {
    const { 'apps/web/prod.yaml': _, ...broken } = SITES
    expect(check(broken, { remotes }).problems).toEqual(['error path-not-found'])
  })

  test('is judged apart from another such file', () => {
    const { problems, deployed } = check({ ...SITES, 'root/values-common.yaml': 'site: other\n' }, { remotes })
    expect(problems).toEqual([])
    expect(deployed).toEqual(['base root', 'base queue', 'base web', 'prod root', 'prod web'])
  })

  test('an error of only one reading is a warning that names the guess', () => {
    const repository = {
      ...BUILDS_EITHER_WAY,
      'apps/queue/templates/main.yaml': replicas,
      'apps/queue/prod.yaml': 'replicas: -1',
    }
    const { problems, findings } = check(repository, { remotes })
    expect(problems).toEqual([`warning invalid-manifest ${BASE}`])
    expect(findings[0].doubts).toMatchObject([
      { reason: expect.stringContaining('gitops.commonValues'), question: { text: expect.stringContaining(BASE) } },
    ])
  })

  test.each([
    ['a template', { ...SITES, 'apps/queue/templates/main.yaml': invalid('main') }, 'invalid-manifest'],
    [
      'an application that the file enables',
      { ...BUILDS_EITHER_WAY, 'apps/queue/templates/main.yaml': invalid('main') },
      'invalid-manifest',
    ],
    [
      'the values of one environment',
      { ...SITES, 'apps/web/templates/main.yaml': replicas, 'apps/web/prod.yaml': 'replicas: -1' },
      'invalid-manifest',
    ],
    ['the file itself', { ...SITES, [BASE]: 'site: base\nenabled: {qeue: true}\n' }, 'path-not-found'],
  ])('a mistake in %s is an error under either reading', (_, repository, rule) =>
    expect(check(repository, { remotes }).problems).toEqual([`error ${rule}`]),
  )

  describe('with a base', () => {
    test('a change is read like its base, although it builds only under the other reading', () => {
      const { findings, applications } = change(BUILDS_EITHER_WAY, SITES)
      expect(applications.filter(({ environment }) => environment === 'base')).toEqual([])
      expect(findings.find(({ ruleName }) => ruleName === 'path-not-found').guesses).toEqual([`new/${BASE}`])
    })

    test('a path that the change removes is an error if the base had all paths', () => {
      const { 'apps/web/prod.yaml': _, ...broken } = SITES
      expect(change(SITES, broken).exit).toBe(1)
    })

    test('a required value that the change removes is an error', () => {
      const before = { ...BUILDS_EITHER_WAY, 'root/templates/token.yaml': '# {{ required "a token" .Values.token }}' }
      const withToken = { ...before, 'root/values-prod.yaml': 'site: prod\ntoken: a\n', [BASE]: 'site: base\n' }
      expect(change(withToken, { ...withToken, 'root/values-prod.yaml': 'site: prod\n' }).exit).toBe(1)
    })

    test('to state the fact makes no known error new', () => {
      const { 'apps/web/prod.yaml': _, ...broken } = SITES
      const { exit, accepted } = change(broken, {
        ...broken,
        'kubefold.yaml': `gitops: {repositoryUrls: ['${REPOSITORY_URL}']}`,
      })
      expect(exit).toBe(0)
      expect(accepted).toContainEqual(
        expect.objectContaining({ ruleName: 'path-not-found', severity: 'error', acceptedBy: 'base' }),
      )
    })
  })

  test('the Config states the reading', () => {
    const common = check(SITES, { remotes, settings: { gitops: { commonValues: [BASE] } } })
    expect([common.problems, common.assumed]).toEqual([['error path-not-found'], ['root']])
    const alone = check(BUILDS_EITHER_WAY, { remotes, settings: { gitops: { commonValues: [] } } })
    expect(alone.deployed).toEqual(['base root', 'base queue', 'base web', 'prod root', 'prod web'])
  })

  test('a value that the installer of the chart may pass is a warning until the Config lists the installation', () => {
    const repository = { ...BUILDS_EITHER_WAY, 'root/templates/token.yaml': '{{ required "a token" .Values.token }}' }
    expect(check(repository, { remotes }).problems).toEqual(['warning helm-render root'])
    const settings = { sources: [{ chart: 'root', values: ['root/values-prod.yaml'] }] }
    expect(check(repository, { remotes, settings }).problems).toEqual(['error helm-render'])
  })
})

const fluxObjects = (paths, source) =>
  paths
    .map(
      (path) => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: ${path}, namespace: flux-system}
spec: {interval: 1m, prune: true, targetNamespace: shop, path: ./apps/${path}, sourceRef: {kind: GitRepository, name: flux-system}}
`,
    )
    .concat(source ?? [])
    .join('---\n')

const gitRepository = (branch) => `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1m, url: '${REPOSITORY_URL}', ref: {branch: ${branch}}}
`

describe.each([
  [
    'Argo CD',
    (paths, branch) =>
      paths.map((path) => application(path, `path: apps/${path}\ntargetRevision: ${branch}`)).join('---\n'),
  ],
  ['Flux', (paths, branch) => fluxObjects(paths, gitRepository(branch))],
])('a URL of %s that may be this repository', (_, objects) => {
  const KEY = 'git.example.com/shop/deploy'
  const halfHere = (branch) => ({
    'clusters/prod/apps.yaml': objects(['web', 'queue'], branch),
    'apps/web/web.yaml': invalid('web'),
  })

  test('a missing path is a warning and a gap, and an invalid file is an error', () => {
    const { problems, assumed, findings } = check(halfHere('main'))
    expect(problems).toEqual(['error invalid-manifest', `warning path-not-found ${KEY}`])
    expect(assumed).toEqual([KEY])
    expect(findings[1].gap).toBeDefined()
  })

  test.each([{ remotes: [REPOSITORY_URL] }, { settings: { gitops: { repositoryUrls: [REPOSITORY_URL] } } }])(
    '%j makes it a fact',
    (facts) =>
      expect(check(halfHere('main'), facts)).toMatchObject({
        problems: ['error invalid-manifest', 'error path-not-found'],
        assumed: [],
      }),
  )

  test('the Config rules it out', () => {
    const { findings } = check(halfHere('main'), { settings: { gitops: { repositoryUrls: [] } } })
    expect(findings.filter(({ rule }) => rule === 'path-not-found')).toEqual([])
  })

  test('a change that removes a path which a branch needs is an error', () => {
    const after = { 'clusters/prod/apps.yaml': objects(['web', 'queue'], 'develop'), 'apps/web/a.yaml': configMap('a') }
    const { findings } = change({ ...after, 'apps/queue/b.yaml': configMap('b') }, after)
    expect(findings.find(({ ruleName }) => ruleName === 'path-not-found').severity).toBe('error')
  })

  test('a path may exist on another branch, unless the work tree stands for it', () => {
    const severity = (settings) =>
      check(halfHere('release'), { remotes: [REPOSITORY_URL], settings }).findings[1].severity
    expect([severity({}), severity({ gitops: { revisions: ['release'] } })]).toEqual(['warning', 'error'])
  })
})

test('values that do not fit a local chart rest on the guess if the remotes have another name', () => {
  const repository = {
    ...chart('charts/web', 'replicas: 1'),
    'charts/web/templates/main.yaml': deployment('main').replace('replicas: 1', 'replicas: {{ .Values.replicas }}'),
    'apps/web.yaml': application('web', 'path: charts/web\nhelm: {valuesObject: {replicas: -1}}'),
  }
  const problems = (remote) => check(repository, { remotes: [remote] }).problems
  expect(problems('https://git.example.com/shop/tools.git')).toEqual([
    'warning invalid-manifest git.example.com/shop/deploy',
  ])
  expect(problems('https://git.example.com/fork/deploy.git')).toEqual(['error invalid-manifest'])
})

test.each([
  ['v1.0.0', 'HEAD', '§values/prod.yaml', 'error'],
  ['HEAD', 'v1.0.0', '§values/prod.yaml', 'warning'],
  ['v1.0.0', 'HEAD', 'prod.yaml', 'warning'],
  ['HEAD', 'v1.0.0', 'prod.yaml', 'error'],
])('with a chart at %s and values at %s, a missing %s has severity %s', (chartAt, valuesAt, file, severity) => {
  const sources = `  sources:
  - {repoURL: '${REPOSITORY_URL}', path: chart, targetRevision: ${chartAt}, helm: {valueFiles: [${file}]}}
  - {repoURL: '${REPOSITORY_URL}', ref: values, targetRevision: ${valuesAt}}
`
  const repository = { ...chart('chart'), 'argo/web.yaml': application('web', '').split('  source:')[0] + sources }
  expect(check(repository, { remotes: [REPOSITORY_URL] }).findings).toMatchObject([
    { rule: 'path-not-found', severity },
  ])
  expect(guessesOf(check(repository).findings[0])).toContain('git.example.com/shop/deploy')
})

test('a path rests on the guess that an uncommitted Flux source is this repository', () =>
  expect(
    check({ 'clusters/prod/apps.yaml': fluxObjects(['web', 'queue']), 'apps/web/web.yaml': configMap('web') }).problems,
  ).toEqual(['warning path-not-found GitRepository flux-system/flux-system']))

const reading = (kind, name, key) =>
  deployment('web', 'nginx:1.27', `env: [{name: A, valueFrom: {${kind}KeyRef: {name: '${name}', key: '${key}'}}}]`)

describe('folders that are joined', () => {
  const GUESS = 'k8s/secrets + k8s/web'
  const JOINED = {
    'k8s/secrets/db.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {user: a}\n',
    'k8s/web/web.yaml': reading('secret', 'db', 'password'),
  }

  test('an error that needs both folders is a warning, and one within a folder is an error', () => {
    const { problems, assumed } = check({ ...JOINED, 'k8s/web/other.yaml': invalid('other') })
    expect(problems.toSorted()).toEqual(['error invalid-manifest', `warning missing-key ${GUESS}`])
    expect(assumed).toEqual([GUESS])
  })

  test('a workload that fails without the other folder too has an error', () =>
    expect(
      check({ 'k8s/config/db.yaml': configMap('db'), 'k8s/web/web.yaml': reading('configMap', 'db', 'host') }).problems,
    ).toEqual(['error missing-key']))

  test.each([{ paths: ['k8s'] }, { paths: ['k8s/secrets', 'k8s/web'] }, { settings: { sources: ['k8s'] } }])(
    '%j makes it a fact',
    (facts) => expect(check(JOINED, facts)).toMatchObject({ problems: ['error missing-key'], assumed: [] }),
  )
})

describe('a stand-in', () => {
  test.each([
    ['a reference', configMap('db', '{host: a}'), reading('configMap', '__NAME__', 'host'), 'missing-object __NAME__'],
    ['a key', configMap('db', '{host: a}'), reading('configMap', 'db', '§{KEY}'), 'missing-key §{KEY}'],
    [
      'the name of the object',
      configMap("'§{NAME}'", '{host: a}'),
      reading('configMap', 'db', 'host'),
      'missing-object §{NAME}',
    ],
  ])('in %s causes no error', (_, first, second, problem) =>
    expect(check({ 'app/all.yaml': `${first}---\n${second}` }).problems).toEqual([
      `warning ${problem.replace('§', '$')}`,
    ]),
  )

  test('in a name excuses only a missing object that could have that name', () => {
    const objects = `${configMap("'flags-§{ENV}'")}---\n${configMap('db')}---\n${configMap('flags-prdo')}---\n`
    const problems = (name) => check({ 'app/all.yaml': objects + reading('configMap', name, 'host') }).problems
    expect(problems('dbb')).toEqual(['error missing-object'])
    expect(problems('flags-prod')).toEqual([expect.stringMatching(/^warning missing-object .*ENV/)])
  })

  test('in the output of an include excuses only its own field', () => {
    const included = (text) => ({
      ...chart('chart'),
      'chart/templates/all.yaml': '{{ include "all" . }}',
      'chart/templates/_all.tpl': `{{ define "all" }}\n${text}{{ end }}`,
    })
    const withImage = deployment('web', '__IMAGE__').replace('replicas: 1', 'replicas: -1')
    expect(check(included(withImage)).problems).toEqual(['error invalid-manifest'])
    const withName = `${configMap('db', '{host: a}')}---\n${reading('configMap', '__DB__', 'host')}`
    expect(check(included(withName.replace('name: db', 'name: dbs'))).problems).toEqual([
      'warning missing-object __DB__',
    ])
  })

  test('does not excuse another field, a misspelt field or the real value', () => {
    expect(check({ 'app/web.yaml': invalid("'§{NAME}'") }).problems).toEqual(['error invalid-manifest'])
    expect(check({ 'app/web.yaml': deployment('web').replace('replicas: 1', 'replcas: §{COUNT}') }).problems).toEqual([
      'error invalid-manifest',
    ])
    const repository = { 'app/all.yaml': `${configMap('db', '{host: a}')}---\n${reading('configMap', 'db', '§{KEY}')}` }
    expect(check(repository, { settings: { variables: { KEY: 'port' } } }).problems).toEqual(['error missing-key'])
  })
})

describe('a URL that is no remote, when the input also uses the remote', () => {
  const withUrl = (url) => ({
    'apps/web.yaml': application('web', 'path: web'),
    'apps/other.yaml': application('other', 'path: web').replace(REPOSITORY_URL, url),
    'web/a.yaml': configMap('a'),
  })

  test('is another repository if it has another name', () => {
    expect(check(withUrl('https://git.example.com/shop/secrets'), { remotes: [REPOSITORY_URL] }).assumed).toEqual([])
  })

  test('may be a mirror if it has the same name', () => {
    const { assumed } = check(withUrl('https://mirror.example.com/shop/deploy'), { remotes: [REPOSITORY_URL] })
    expect(assumed).toEqual(['mirror.example.com/shop/deploy'])
  })
})

describe('a file of an unknown API group without a dot', () => {
  const FILE = 'tools/basic.yaml'
  const file = (apiVersion, kind) => ({ [FILE]: `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: a}\n` })
  const PROFILE = file('my-tool/v1', 'Profile')

  test('is only guessed to be a manifest if it was discovered beside one', () => {
    const beside = { 'tools/settings.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n' }
    expect(check({ ...PROFILE, ...beside }).problems).toEqual([`warning unknown-kind ${FILE}`])
  })

  test('is for another program if its folder has no manifest', () => expect(check(PROFILE).problems).toEqual([]))

  test('is an error if it is named or deployed', () => {
    expect(check(PROFILE, { paths: [FILE] }).problems).toEqual(['error unknown-kind'])
    const deployed = { ...PROFILE, 'app.yaml': application('tools', 'path: tools') }
    expect(check(deployed, { remotes: [REPOSITORY_URL] }).problems).toEqual(['error unknown-kind'])
  })

  test.each([
    ['app/v1', 'Deployment'],
    ['aps/v1', 'Profile'],
    ['workloads/v1', 'Deploymnt'],
    ['v1', 'Profile'],
  ])('is an error if it resembles a built-in type: %s %s', (apiVersion, kind) => {
    expect(check(file(apiVersion, kind)).problems).toEqual(['error unknown-kind'])
  })
})
