/** Scenes change only with a new version, and every former exercise and task is accounted for. */
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { nameOf } from './scene-names.ts'
import digests from './versions/digests.json' with { type: 'json' }
import { readCourseFiles } from './versions/disk.ts'
import frozen from './versions/frozen.json' with { type: 'json' }
import { definitionOf, foldersIn, loadScene, sourcesFrom, yamlIn } from './versions/sources.ts'
import { changedPresets, currentPreset, freeze, record, unpack } from './versions/versions.ts'

const FILES = readCourseFiles(join(import.meta.dirname, '..'))
const SOURCES = sourcesFrom(FILES)

test('no recorded scene has changed (if one must, run "node scripts/scenes.ts freeze")', () => {
  expect(changedPresets(SOURCES, { frozen, digests })).toEqual([])
})

test('scenes are recorded all together (run "node scripts/scenes.ts record")', () => {
  expect(digests).toEqual(record(SOURCES, { frozen, digests }).digests)
})

test('an exercise has the files of the shop that it names, so that they are frozen with it', () => {
  const sources = sourcesFrom({
    'exercises/1-a/b/exercise.yaml': 'id: a/b\nscene: { apply: [shop/db.yaml] }\ntasks: {}',
    'lessons/shop/db.yaml': 'db',
    'lessons/shop/web.yaml': 'web',
  })
  expect(loadScene('a/b', sources.get('exercise:a/b')!).files).toEqual({ 'shop/db.yaml': 'db' })
})

test('formerly.yaml accounts for every former exercise and task', () => {
  const current = foldersIn(FILES, 'exercises').map(([folder, files]) => {
    const { id, tasks } = definitionOf(folder, files)
    const { ids = [], tasks: renamed = {}, ...others } = yamlIn(folder, files['formerly.yaml'])
    expect(others, `${folder}/formerly.yaml has only ids and tasks`).toEqual({})
    return { folder, ids: [id, ...ids], tasks: Object.keys(tasks!), renamed }
  })
  const reused = current.flatMap(({ folder, tasks, renamed }) =>
    tasks.filter((task) => task in renamed).map((task) => `${folder}: the former id "${task}" is in use`),
  )
  const lost = Object.entries(frozen)
    .filter(([preset]) => preset.startsWith('exercise:'))
    .flatMap(([preset, packed]) => {
      const { exercise } = loadScene(preset, unpack(packed))
      const heirs = current.filter(({ ids }) => ids.includes(exercise.id))
      if (heirs.length !== 1) return [`${nameOf(preset)}: ${heirs.length} exercises have this id or former id`]
      const { folder, tasks, renamed } = heirs[0]!
      return exercise.tasks
        .filter(({ id }) => renamed[id] !== null && !tasks.includes(renamed[id] ?? id))
        .map(({ id }) => `${folder}/formerly.yaml: tasks.${id}: name the task that replaces it, or null`)
    })
  expect([...reused, ...lost]).toEqual([])
})

describe('in a small course', () => {
  const EXERCISE = `id: a/b
world: { nodes: 2, addOns: [metrics-server] }
scene: { apply: [scene/web.yaml] }
tasks: { one: { check: { object: { resource: pods, name: web } } } }`
  const course = (changes = {}) =>
    sourcesFrom({
      'exercises/1-a/b/exercise.yaml': EXERCISE,
      'exercises/1-a/b/scene/web.yaml': 'old',
      'lessons/1-a/2-c/en.mdx': '---\nstage: { exercise: a/b }\n---',
      ...changes,
    })
  const recorded = record(course(), { frozen: {}, digests: {} })
  const lessonIn = (sources) => loadScene('lesson:a/c', sources.get('lesson:a/c'))

  test('a lesson has the nodes and add-ons of its exercise, without its objects and files', () => {
    expect(lessonIn(course()).exercise).toMatchObject({ nodes: 2, addOns: ['metrics-server'], scene: [] })
    expect(lessonIn(course()).files).toEqual({})
  })

  test('a lesson can have its own scene', () => {
    const { exercise, files } = lessonIn(
      course({
        'lessons/1-a/2-c/scene.yaml': 'world: { nodes: 1 }\nscene: { apply: [scene/db.yaml] }',
        'lessons/1-a/2-c/scene/db.yaml': 'db',
      }),
    )
    expect(exercise).toMatchObject({ nodes: 1, addOns: ['metrics-server'], scene: ['scene/db.yaml'] })
    expect(files).toEqual({ 'scene/db.yaml': 'db' })
  })

  test.each([
    ['nodes: 2', 'nodes: 3', ['exercise:a/b@2', 'lesson:a/c@2']],
    ['one:', 'two:', ['exercise:a/b@2']],
    ['name: web', 'name: api', []],
  ])('a change from "%s" to "%s" needs new versions of %j', (from, to, expected) => {
    const changed = course({ 'exercises/1-a/b/exercise.yaml': EXERCISE.replace(from, to) })
    expect(changedPresets(changed, recorded)).toEqual(expected)
  })

  test('adding vary needs no new version, but changing or removing a recorded one does', () => {
    const varied = (value) => course({ 'exercises/1-a/b/exercise.yaml': `${EXERCISE}\nvary: { web: [${value}] }` })
    expect(changedPresets(varied('shop'), recorded)).toEqual([])
    const withVary = record(varied('shop'), recorded)
    expect(changedPresets(varied('shop'), withVary)).toEqual([])
    for (const changed of [varied('store'), course()])
      expect(changedPresets(changed, withVary)).toEqual(['exercise:a/b@2'])
    expect(() => freeze(varied('store'), course(), withVary)).toThrow('Name a commit from before the change')
    const after = freeze(varied('store'), varied('shop'), withVary)
    expect(unpack(after.frozen['exercise:a/b@2']!)['exercise.yaml']).toContain('[shop]')
    expect(changedPresets(varied('store'), after)).toEqual([])
  })

  test('freezing keeps the old files and raises the version', () => {
    const changed = course({ 'exercises/1-a/b/scene/web.yaml': 'new' })
    expect(() => freeze(changed, changed, recorded)).toThrow('Name a commit from before the change')
    const after = freeze(changed, course(), recorded)
    expect(unpack(after.frozen['exercise:a/b@2']!)['scene/web.yaml']).toBe('old')
    expect(currentPreset('exercise:a/b', after.frozen)).toBe('exercise:a/b@3')
    expect(changedPresets(changed, after)).toEqual([])
  })
})
