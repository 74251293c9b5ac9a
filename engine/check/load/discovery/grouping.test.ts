import { describe, expect, test } from 'vitest'
import { podSpec, readsConfigMaps, yaml } from '../fixtures.ts'
import { classifyFile } from './classify.ts'
import { groupFiles, joinGuess } from './grouping.ts'

const SETTINGS = yaml('ConfigMap settings')
const pod = (name, ...configMaps) => yaml(`Pod ${name}`, readsConfigMaps(...configMaps))
const version = (number) => yaml('Secret version', `stringData: {a: v${number}}`)
const CALLER = yaml('Pod', podSpec('args: [db]'))
const filesOf = (contents) => Object.entries(contents).map(([path, text]) => classifyFile(path, text, true))
const groupsOf = (contents, roots = ['.']) => groupFiles(filesOf(contents), [], roots)
const pathsByName = (groups) =>
  Object.fromEntries(groups.map(({ name, files }) => [name, files.map(({ path }) => path).join(' ')]))

test.each([
  ['neighbours that share a namespace are joined', { 'a/f': pod('shop/a'), 'b/f': pod('shop/b') }, { '.': 'a/f b/f' }],
  ['different namespaces are apart', { 'a/f': pod('shop/a'), 'b/f': pod('ops/b') }, { a: 'a/f', b: 'b/f' }],
  ['kube-system joins nothing', { 'a/f': pod('kube-system/a'), 'b/f': pod('kube-system/b') }, { a: 'a/f', b: 'b/f' }],
  [
    'a namespace does not join distant folders',
    { 'a/x/f': pod('shop/a'), 'b/f': pod('shop/b') },
    { 'a/x': 'a/x/f', b: 'b/f' },
  ],
  [
    'a host name does not join distant folders',
    { 'a/x/f': CALLER, 'b/f': yaml('Service db') },
    { 'a/x': 'a/x/f', b: 'b/f' },
  ],
  ['a reference joins distant folders', { 'a/x/f': pod('a', 'settings'), 'b/f': SETTINGS }, { '.': 'a/x/f b/f' }],
  [
    'the nearest provider is used',
    { 'a/f': SETTINGS, 'b/x/f': SETTINGS, 'b/y/f': pod('a', 'settings') },
    { a: 'a/f', b: 'b/x/f b/y/f' },
  ],
  [
    'a folder uses its own objects',
    { 'a/x/f': SETTINGS, 'a/f': SETTINGS + pod('a', 'settings') },
    { a: 'a/f', 'a/x': 'a/x/f' },
  ],
  [
    'a repeated Namespace is no alternative',
    { a: yaml('Namespace'), b: yaml('Namespace', 'spec: {}') },
    { '.': 'a b' },
  ],
  ['objects without names are no alternatives', { a: 'kind: Job\nspec: {}', b: 'kind: Pod\nspec: {}' }, { '.': 'a b' }],
  [
    'alternatives are named after the files that differ',
    { a: SETTINGS, b: version(1), c: version(2) },
    { b: 'a b', c: 'a c' },
  ],
  [
    'an alternative gets no file of another tier',
    {
      'job-prod': version(1),
      'job-staging': version(2),
      shared: SETTINGS,
      'web-prod': pod('a'),
      'web-staging': pod('b'),
    },
    { 'job-prod': 'job-prod shared web-prod', 'job-staging': 'job-staging shared web-staging' },
  ],
  [
    'an alternative gets a file of another tier that it needs',
    { 'local-settings': SETTINGS, 'web-prod': pod('a', 'settings'), 'web-staging': pod('a') },
    { 'web-staging': 'local-settings web-staging', 'web-prod': 'local-settings web-prod' },
  ],
  [
    'a file of a tier does not rename an alternative',
    { 'a-prod': pod('a'), 'a-staging': pod('b'), b: version(1), c: version(2) },
    { b: 'a-prod b', c: 'a-staging c' },
  ],
  ['tiers alone make no alternatives', { 'web-prod': pod('a'), 'web-dev': pod('b') }, { '.': 'web-prod web-dev' }],
  [
    'an alternative provides nothing',
    { 'a/f': version(1) + pod('a', 'settings'), 'b/f': version(2) + SETTINGS, 'c/f': SETTINGS },
    { 'a and 1 more': 'a/f c/f', b: 'b/f' },
  ],
  [
    'providers that conflict are not both used',
    { 'a/f': pod('a', 'b', 'c'), 'b/f': version(1) + yaml('ConfigMap b'), 'c/f': version(2) + yaml('ConfigMap c') },
    { 'b and 1 more': 'a/f b/f', c: 'c/f' },
  ],
  [
    'folders may need each other',
    { 'a/f': pod('a', 'b') + yaml('ConfigMap a'), 'b/f': pod('b', 'a') + yaml('ConfigMap b') },
    { '.': 'a/f b/f' },
  ],
])('%s', (_, contents, expected) => expect(pathsByName(groupsOf(contents))).toEqual(expected))

test.each([
  [['a/x', 'b'], 1],
  [['a/x'], 2],
  [['b'], 2],
])('folders are neighbours if both are named: %j', (roots, count) =>
  expect(groupsOf({ 'a/x/f': pod('shop/a'), 'b/f': pod('shop/b') }, roots)).toHaveLength(count),
)

test.each([
  [4, 'settings db own unused last'],
  [5, 'settings db last'],
])('one of %i alternatives gets the files "%s"', (count, expected) => {
  const shared = {
    settings: yaml('ConfigMap settings', 'data: {host: db}'),
    db: yaml('Service db'),
    own: yaml('ConfigMap own'),
    unused: yaml('ConfigMap unused'),
  }
  const earlier = Object.fromEntries(Array.from({ length: count - 1 }, (_, index) => [`v${index}`, version(index)]))
  const last = version(count) + pod('a', 'settings', 'own') + shared.own
  expect(pathsByName(groupsOf({ ...shared, ...earlier, last })).last).toBe(expected)
})

test.each([
  [['.'], {}, true],
  [['k8s'], {}, false],
  [['k8s'], { 'k8s/c/f': SETTINGS }, true],
  [['k8s/a', 'k8s/b'], {}, false],
  [['k8s/a'], {}, true],
  [['.'], { 'k8s/f': pod('shop/c'), f: pod('shop/d') }, true],
])('joining folders is a guess unless the paths name exactly them: %j (%#)', (roots, others, expected) => {
  const groups = groupsOf({ 'k8s/a/f': pod('shop/a'), 'k8s/b/f': pod('shop/b'), ...others }, roots)
  expect(groups.filter(({ joinedFolders }) => joinedFolders)).toHaveLength(expected ? 1 : 0)
})

describe('the guess that folders belong together', () => {
  const guessFor = (names) =>
    joinGuess(
      [...names].map((folder) => ({ folder, files: filesOf({ [`${folder}/f`]: pod(folder) }) })),
      ({ folder }) => [folder],
    )

  test.each([
    ['abcd', 'a + b + c + d'],
    ['abcde', 'a + b + c + d and 1 more'],
  ])('names up to four of %s', (names, expected) => expect(guessFor(names).assumption.subject).toBe(expected))

  test.each([
    ['a/f', undefined, ['a']],
    ['other', 'Pod default/b', ['b']],
    ['other', 'Pod default/c', []],
  ])('tests a finding in %s about %s with %j alone', (file, title, expected) => {
    const finding = { place: { file }, object: title }
    expect(guessFor('ab').otherReading(finding)).toEqual(expected)
    expect(guessFor('ab').mayCause(finding)).toBe(expected.length > 0)
  })
})
