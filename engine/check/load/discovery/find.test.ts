import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { referenceFinder } from '../files/kustomize-references.ts'
import { chartAt, emptyFiles, refusing, tree } from '../fixtures.ts'
import { findSources } from './find.ts'

const files = refusing(
  tree({
    ...chartAt('chart'),
    ...emptyFiles(
      'a.tgz a.cue plain/a.yaml plain/b.yaml web/a.yaml web/patches/b.yaml web/sub/kustomization.yaml chart/extra.yaml odd.tgz/a.yaml odd.cue/a.yaml',
    ),
    'web/kustomization.yaml': 'resources: [a.yaml]\npatches: [{path: patches/b.yaml}]',
  }),
  /private/,
)

function find(paths, more = {}) {
  const found = findSources(
    { files, options: {}, config: DEFAULT_CONFIG, referencesOf: referenceFinder(files), ...more },
    paths,
  )
  return ['roots', 'charts', 'kustomizations', 'named', 'files', 'toolInputs'].flatMap((list) =>
    found[list].map((one) => `${list}: ${one.path ?? one}`),
  )
}

test.each([
  [['a.tgz'], ['roots: a.tgz', 'charts: a.tgz']],
  [['odd.tgz'], ['roots: odd.tgz', 'files: odd.tgz/a.yaml']],
  [['chart/templates/all.yaml'], ['roots: chart', 'charts: chart']],
  [['chart'], ['roots: chart', 'charts: chart', 'files: chart/extra.yaml']],
  [['web/kustomization.yaml'], ['roots: web', 'kustomizations: web']],
  [['web/patches/b.yaml'], ['roots: web', 'kustomizations: web']],
  [['web/a.yaml', '/repo/web/a.yaml'], ['named: web/a.yaml']],
  [['a.cue'], ['toolInputs: a.cue']],
  [
    ['plain', 'plain/a.yaml'],
    ['roots: plain', 'named: plain/a.yaml', 'files: plain/b.yaml'],
  ],
])('the paths %j stand for %j', (paths, expected) => expect(find(paths)).toEqual(expected))

test.each([
  ['chart', 'charts'],
  ['web', 'kustomizations'],
])('nothing is discovered inside the configured source %s', (path, list) => {
  expect(find([path], { source: { path } })).toEqual([`roots: ${path}`, `${list}: ${path}`])
  expect(find([path]).length).toBeGreaterThan(2)
})

test('--exclude applies to a named file, but not to a named folder', () => {
  const options = { exclude: ['plain'] }
  expect(find(['plain/a.yaml'], { options })).toEqual([])
  expect(find(['plain'], { options })).toEqual(find(['plain']))
})

test('a file of cluster.existing is checked if it is named', () =>
  expect(find(['plain/a.yaml'], { config: { ...DEFAULT_CONFIG, existing: ['plain/a.yaml'] } })).toEqual([
    'named: plain/a.yaml',
  ]))

test('a refused path is an error', () => expect(() => find(['private'])).toThrow('"private" is private'))
