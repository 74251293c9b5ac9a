import { describe, expect, test } from 'vitest'
import { emptyFiles, refusing, tree } from '../fixtures.ts'
import { confinedTo } from './remote-parts.ts'
import '../../../parts/extras.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { type RemoteSource, sourceText } from '../../model/files/remote-source.ts'
import { placeText } from '../../model/findings/finding.ts'
import { loadSources } from '../discovery/discover.ts'
import { configMap, deployment, findingsOf, layoutOf, type Repository } from '../discovery/fixtures.ts'
import { remoteAddressesOf } from './kustomize-addresses.ts'

/** `downloads` holds the files of each source, by its text. */
function load(repository: Repository, downloads: Record<string, Repository> = {}) {
  const asked = new Set<string>()
  const rootOf = (text: string) => `/<remote>/host/copy@${Object.keys(downloads).indexOf(text)}`
  const copies = Object.entries(downloads).flatMap(([text, files]) =>
    Object.entries(files).map(([name, content]) => [`${rootOf(text)}/${name}`, content]),
  )
  const locate = (source: RemoteSource) => {
    const text = sourceText(source)
    asked.add(text)
    const path = source.type === 'url' ? `${rootOf(text)}/file` : rootOf(text)
    return text in downloads ? ({ state: 'present', path } as const) : ({ state: 'not-fetched' } as const)
  }
  const files = { ...memoryFiles({ ...repository, ...Object.fromEntries(copies) }, '/repo'), locate }
  const sources = loadSources(files, { paths: ['app'] })
  const [{ manifests }] = sources.applications as [(typeof sources.applications)[0]]
  const places = manifests.map(({ place }) => placeText(place))
  return { asked: [...asked], objects: layoutOf(sources).app, findings: findingsOf(sources), manifests, places }
}

const head = (name: string, version = '1.0.0', ...dependencies: string[]): string =>
  `apiVersion: v2\nname: ${name}\nversion: ${version}\ndependencies:\n${dependencies.map((one) => `- {${one}}\n`).join('')}`

const dbChart = (version: string): Repository => ({
  'Chart.yaml': head('db', version),
  'values.yaml': 'port: 5432',
  'templates/db.yaml': configMap('"{{ .Chart.Name }}-{{ .Chart.Version }}"', '{port: "{{ .Values.port }}"}'),
})

describe('a kustomization', () => {
  const GIT = 'https://git.example.com/acme/base.git (v1)'
  const ENTRY = 'https://git.example.com/acme/base.git//deploy?ref=v1'

  test.each([
    ['github.com/acme/web/deploy/prod?ref=v1', 'git https://github.com/acme/web (v1) deploy/prod'],
    ['git@git.example.com:acme/web.git/deploy', 'git git@git.example.com:acme/web.git deploy'],
    ['ssh://git@example.com:2222/a/b/c//d?version=x%2Fy', 'git ssh://git@example.com:2222/a/b/c (x/y) d'],
    ['git::https://dev.azure.com/a/b/_git/c/d?ref=v1', 'git https://dev.azure.com/a/b/_git/c (v1) d'],
    ['https://github.com/a/b/releases/download/v1/all', 'url https://github.com/a/b/releases/download/v1/all '],
    ['https://example.com/a/b/c', 'url https://example.com/a/b/c ,git https://example.com/a/b c'],
    ['../base', ''],
  ])('reads the address %s', (entry, expected) => {
    const found = remoteAddressesOf(entry, true).map(
      ({ source, inner }) => `${source.type} ${sourceText(source)} ${inner}`,
    )
    expect(found.join()).toBe(expected)
  })

  const app = {
    'app/kustomization.yaml': `resources:
- ${ENTRY}
- https://example.com/one.yaml
- local.yaml
helmCharts:
- {name: db, repo: "oci://example.com", version: 1.0.0}
replicas: [{name: web, count: 2}]
patches:
- patch: '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {paused: true}}'
`,
    'app/local.yaml': configMap('local'),
  }

  test('asks for all missing parts at once, and builds what is local', () => {
    const { asked, objects, findings } = load(app)
    expect(asked.toSorted()).toEqual(['https://example.com/one.yaml', GIT, 'oci://example.com/db (1.0.0)'])
    expect(objects).toEqual(['ConfigMap/local'])
    expect(findings.map((one) => one.split(' ')[1])).toEqual(['inconclusive', 'inconclusive', 'inconclusive'])
  })

  test('builds fetched parts, and reports their objects at the entries that name them', () => {
    const { objects, findings, places } = load(app, {
      [GIT]: {
        'deploy/kustomization.yaml': 'resources: [../web]',
        'web/kustomization.yaml': 'resources: [web.yaml]',
        'web/web.yaml': deployment('web'),
      },
      'https://example.com/one.yaml': { file: configMap('one') },
      'oci://example.com/db (1.0.0)': dbChart('1.0.0'),
    })
    expect(findings).toEqual([])
    expect(objects).toEqual(['ConfigMap/db-1.0.0', 'ConfigMap/local', 'ConfigMap/one', 'Deployment/web'])
    expect(places.slice(2)).toEqual(['app/kustomization.yaml:3:3', 'app/kustomization.yaml:2:3'])
  })

  test.each([
    ['components: [github.com/acme/web/part]'],
    ['replacements: [{source: {kind: Service}, targets: [{select: {name: local}, fieldPaths: [data.a]}]}]'],
    ['vars: [{name: A, objref: {apiVersion: v1, kind: Service, name: web}}]'],
  ])('leaves out what a missing part would change through %s', (more) => {
    const { objects, findings } = load({
      'app/kustomization.yaml': `resources: ["${ENTRY}", local.yaml]\n${more}`,
      'app/local.yaml': configMap('local', '{a: $(A)}'),
    })
    expect(objects).toEqual([])
    expect(findings.filter((one) => !one.includes('has not been fetched'))).toEqual([])
  })

  test.each([
    ['resources: [/repo/private/a.yaml]'],
    ['resources: [../../../../repo/private/a.yaml]'],
    [
      'generators:\n- |\n  {apiVersion: builtin, kind: ConfigMapGenerator, metadata: {name: a}, files: [/repo/private/a.yaml]}',
    ],
  ])('does not let a fetched base read the repository through %s', (text) => {
    const { objects, findings } = load(
      { 'app/kustomization.yaml': `resources:\n- ${ENTRY}`, 'private/a.yaml': configMap('private') },
      { [GIT]: { 'deploy/kustomization.yaml': text } },
    )
    expect(objects).toEqual([])
    expect(findings).toEqual([expect.stringMatching(/^app\/kustomization.yaml:2:3 error/)])
  })
})

describe('a chart', () => {
  const DB = 'name: db, repository: "https://example.com"'
  const lock = (version: string) => `dependencies: [{${DB}, version: ${version}}]`

  test.each([
    [lock('1.2.0'), '1.2.0'],
    [lock('0.9.0'), '^1.0.0'],
    ['', '^1.0.0'],
  ])('with the lock file "%s" asks for %s', (text, version) => {
    const { asked } = load({ 'app/Chart.yaml': head('app', '1.0.0', `${DB}, version: ^1.0.0`), 'app/Chart.lock': text })
    expect(asked).toEqual([`https://example.com/db (${version})`])
  })

  test('renders two versions of a dependency below a file:// one', () => {
    const { objects, places } = load(
      {
        'app/Chart.yaml': head('app', '1.0.0', 'name: lib, repository: "file://../lib"'),
        'lib/Chart.yaml': head('lib', '1.0.0', `${DB}, version: 1.0.0`, `${DB}, version: 2.0.0, alias: next`),
      },
      { 'https://example.com/db (1.0.0)': dbChart('1.0.0'), 'https://example.com/db (2.0.0)': dbChart('2.0.0') },
    )
    expect(objects).toEqual(['ConfigMap/db-1.0.0', 'ConfigMap/next-2.0.0'])
    expect(places).toEqual(['app/Chart.yaml:5:3', 'app/Chart.yaml:5:3'])
  })

  test('keeps the objects that do not depend on a missing dependency', () => {
    const { objects, findings } = load({
      'app/Chart.yaml': head('app', '1.0.0', DB),
      'app/values.yaml': 'db: {user: shop}',
      'app/templates/own.yaml': configMap(
        'own',
        '{a: {{ .Values.db.user }}, b: {{ .Values.db.host | default "db" }} }',
      ),
      'app/templates/helper.yaml': configMap('helper', '{a: {{ include "db.name" . }} }'),
      'app/templates/default.yaml': configMap('default', '{a: {{ .Values.db.port }} }'),
      'app/templates/nested.yaml': configMap('nested', '{a: {{ .Values.db.auth.name }} }'),
    })
    expect(objects).toEqual(['ConfigMap/own'])
    expect(findings).toEqual([expect.stringMatching(/^app\/Chart.yaml:5:3 inconclusive .* not been fetched/)])
  })

  test('does not fetch from a repository alias', () => {
    const { asked, findings } = load({ 'app/Chart.yaml': head('app', '1.0.0', 'name: db, repository: "@stable"') })
    expect([asked, findings]).toEqual([[], [expect.stringMatching(/inconclusive .*"@stable"/)]])
  })

  test('does not let a fetched dependency read the repository', () => {
    const { objects, findings } = load(
      { 'app/Chart.yaml': head('app', '1.0.0', DB), 'private/Chart.yaml': head('private') },
      {
        'https://example.com/db': {
          'Chart.yaml': head('db', '1.0.0', 'name: private, repository: "file:///repo/private"'),
        },
      },
    )
    expect([objects, findings]).toEqual([[], [expect.stringMatching(/error dependency "private" is not in/)]])
  })
})

test('a download sees neither files nor refusals outside its folder', () => {
  const files = confinedTo(refusing(tree(emptyFiles('/in/a /out/a')), /private/), ['/in'])
  expect(['/in/a', '/out/a'].filter(files.stat)).toEqual(['/in/a'])
  expect(['/in/private', '/out/private'].filter(files.refusal)).toEqual(['/in/private'])
})
