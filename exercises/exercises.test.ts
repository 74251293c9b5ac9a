/**
 * For every exercise: its initial state meets no task, its solution meets all of them for several seeds, and each
 * recorded mistake is caught by the task that it names, with the message that it names.
 */
import { existsSync, globSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Exercise, readExercise } from '../engine/check/grading/exercise.ts'
import { gradeWorld, verifyScene } from '../engine/check/grading/grade.ts'
import { beginExercise, gradingOf, typeLine } from '../engine/check/grading/setup.ts'
import type { World } from '../engine/cluster/world.ts'
import '../engine/parts/index.ts'

const ROOT = import.meta.dirname
/** Introductory exercises are tried with more seeds than later ones. */
const SEEDS: Readonly<Record<string, number>> = { follow: 20, do: 20, exam: 2 }

/** `SEEDS=20` overrides the number. Exercises with simulated traffic are slow, so they get two. */
const seedsFor = ({ level, traffic }: Exercise): number =>
  Number(process.env.SEEDS) || (traffic ? 2 : (SEEDS[level] ?? 5))

const folders = readdirSync(ROOT, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('exercise.yaml'))
  .map((path) => join(ROOT, path, '..'))

const read = (folder: string, name: string): string => readFileSync(join(folder, name), 'utf8')

function exerciseIn(folder: string): Exercise {
  const exercise = readExercise(read(folder, 'exercise.yaml'))
  if (typeof exercise === 'string') throw new Error(`${folder}: ${exercise}`)
  return exercise
}

const filesOf = (folder: string): Record<string, string> =>
  Object.fromEntries(
    globSync('scene/**', { cwd: folder })
      .filter((path) => statSync(join(folder, path)).isFile())
      .map((path) => [path, read(folder, path)]),
  )

const linesOf = (script: string): string[] =>
  script.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('#'))

const play = (beginning: World, script: string): World => linesOf(script).reduce(typeLine, beginning)

const graded = (exercise: Exercise, beginning: World, world: World) =>
  gradeWorld(exercise, world, gradingOf(exercise, beginning, world))

function prove(folder: string): void {
  const exercise = exerciseIn(folder)
  const seeds = seedsFor(exercise)
  /** Worlds are immutable, so all tests share one initial state. */
  let known: World | undefined
  const usual = (): World => {
    known ??= beginExercise(exercise, filesOf(folder))
    return known
  }

  test(`${exercise.id}: the scene is as described, and no task is met at the start`, () => {
    const world = usual()
    expect(verifyScene(exercise, world)).toBeUndefined()
    expect(graded(exercise, world, world).tasks.filter(({ state }) => state === 'met')).toEqual([])
  })

  test(`${exercise.id}: the solution meets every task, for ${seeds} seeds`, () => {
    for (let seed = 1; seed <= seeds; seed++) {
      const beginning = seed === exercise.seed ? usual() : beginExercise(exercise, filesOf(folder), seed)
      const { tasks, done } = graded(exercise, beginning, play(beginning, read(folder, 'solution.sh')))
      expect({ seed, left: tasks.filter(({ state }) => state !== 'met'), done }).toEqual({ seed, left: [], done: true })
    }
  })

  const alternatives = join(folder, 'alternatives')
  for (const name of existsSync(alternatives) ? readdirSync(alternatives) : [])
    test(`${exercise.id}: the alternative solution ${name} meets every task`, () => {
      const { tasks } = graded(exercise, usual(), play(usual(), read(alternatives, name)))
      expect(tasks.filter(({ state }) => state !== 'met')).toEqual([])
    })

  const mistakes = join(folder, 'mistakes')
  for (const name of existsSync(mistakes) ? readdirSync(mistakes) : [])
    test(`${exercise.id}: the mistake ${name} is caught`, () => {
      const script = read(mistakes, name)
      const [, catches] = /^# catches: (\S+)/m.exec(script) ?? []
      const [, says] = /^# message: (\S+)/m.exec(script) ?? []
      const beginning = usual()
      const { tasks, done } = graded(exercise, beginning, play(beginning, script))
      expect(done).toBe(false)
      expect(tasks.find(({ id }) => id === catches)).toMatchObject({
        state: expect.not.stringMatching('met'),
        unmet: { says },
      })
    })
}

test('there are exercises', () => expect(folders.length).toBeGreaterThan(100))

for (const folder of folders) prove(folder)
