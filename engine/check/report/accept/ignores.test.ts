import { describe, expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { aFinding, aManifest, PLACE } from '../../model/fixtures.ts'
import { annotationFinder, annotationsOf, entryFinder, unusedAnnotation, unusedEntry } from './ignores.ts'

const deployer = { ...aManifest('example.com/v1 App'), place: { ...PLACE, file: 'clusters/web.yaml' } }
const isIgnored = (entry) =>
  entryFinder(memoryFiles({}), { ignore: [entry], directory: '.' })(aFinding({ object: 'Pod a' }), [deployer])
    .length === 1
const scope = { hasExamined: (rule) => rule === 'invalid-yaml' }

test.each([
  [{ rule: 'invalid-*' }, true],
  [{ rule: 'not-ready' }, false],
  [{ object: 'Pod *' }, true],
  [{ object: 'App web' }, true],
  [{ object: 'Pod b' }, false],
  [{ path: './app.yaml' }, true],
  [{ path: 'clusters/*' }, true],
  [{ path: 'other.yaml' }, false],
  [{ path: 'app.yaml/' }, false],
])('an ignore entry matches a finding or its deployer (case %#)', (entry, expected) => {
  expect(isIgnored(entry)).toEqual(expected)
})

test.each([
  ['invalid-yaml', true, ['ignore[0] matches no finding']],
  ['invalid-yaml', false, []],
  ['invalid-*', true, []],
  [undefined, true, []],
  ['nonsense', false, ['ignore[0] has no effect, because there is no rule "nonsense"']],
])('an entry is unused only if all its rules ran on the whole repository (case %#)', (rule, isWhole, expected) => {
  expect(unusedEntry({ rule, place: PLACE }, 0, scope, isWhole).map(({ message }) => message)).toEqual(expected)
})

test.each([
  ['not-ready', false, 1],
  ['not-ready', true, 0],
  ['nonsense', false, 0],
])(
  'an annotation is unused only if its rule exists and examined the object (case %#)',
  (rule, isDeployer, expected) => {
    expect(
      unusedAnnotation(
        { rule, key: rule, manifest: deployer },
        { hasExamined: (_, object) => object === 'App web' },
        isDeployer,
      ).length,
    ).toEqual(expected)
  },
)

describe('ignore annotations', () => {
  const annotated = (reason, place) => ({
    ...aManifest(
      'example.com/v1 App',
      '',
      `name: web, annotations: {ignore.kubefold/one-node: ${reason}, other: text}`,
    ),
    place: { ...PLACE, ...place },
  })
  const manifests = [
    annotated('first', { line: 2 }),
    annotated('second', { line: 9 }),
    annotated('elsewhere', { file: 'other.yaml', line: 5 }),
  ]

  test.each([
    ['planned', 1],
    ['" "', 0],
    ['true', 0],
  ])('an annotation needs a reason in words (case %#)', (reason, expected) => {
    expect(annotationsOf(annotated(reason)).length).toEqual(expected)
  })

  test.each([
    [1, ['one-node'], []],
    [8, ['one-node'], ['first']],
    [9, ['one-node'], ['second']],
    [9, ['another-lint'], []],
    [9, undefined, []],
  ])('ignoring a lint covers the failure that it predicts at that object (case %#)', (line, predictedBy, expected) => {
    expect(
      annotationFinder(manifests, [])(aFinding({ place: { ...PLACE, line }, predictedBy })).map(({ reason }) => reason),
    ).toEqual(expected)
  })

  test.each([
    ['one-node', 1],
    ['invalid-yaml', 0],
  ])('the annotation of a deployer covers what it deploys (case %#)', (rule, expected) => {
    expect(annotationFinder([], [annotated('planned')])(aFinding({ rule })).length).toEqual(expected)
  })
})
