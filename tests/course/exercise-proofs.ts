/**
 * Declares the tests of an exercise: its files are valid, its initial state meets no task, its solutions meet all of them, and each
 * recorded mistake is caught by the task that it names, with the message that it names. In a solution, only marked commands fail.
 */
import { globSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { type ExerciseFolder, readExerciseFolder } from '../../cli/exercise/folder.ts'
import { type Proof, sceneProofOf, scriptProofsOf, solutionProofOf } from '../../cli/exercise/proofs.ts'
import type { Exercise } from '../../engine/grading/exercise.ts'
import { expectSolvedDiagnosis } from '../diagnosis/solved-exercises.ts'

const ROOT = join(import.meta.dirname, '../../exercises')

/** Introductory exercises are tried with more seeds than later ones. */
const SEEDS: Readonly<Record<string, number>> = { follow: 5, do: 5 }

/** `SEEDS=20` overrides the number. Exercises with simulated traffic are slow, so they get two. */
const seedsFor = ({ level, traffic }: Exercise): number =>
  Number(process.env.SEEDS) || (traffic ? 2 : (SEEDS[level] ?? 2))

/** The folders of a chapter's exercises, such as `00-before-the-cluster/your-first-pod`. */
export const exercisesOf = (chapter: string): string[] =>
  globSync(`${chapter}/*/exercise.yaml`, { cwd: ROOT }).map(dirname).sort()

/** An invalid folder fails one test, so that the other exercises still run. */
function withFolder(path: string, declareTests: (folder: ExerciseFolder) => void): void {
  try {
    declareTests(readExerciseFolder(join(ROOT, path)))
  } catch (error) {
    test(`${path}: the files are valid`, () => expect.fail((error as Error).message))
  }
}

function testProofs({ id }: Exercise, proofs: readonly Proof[]): void {
  for (const { title, run } of proofs)
    test(`${id}: ${title}`, () => {
      const { problems, exitProblems = [], solved } = run()
      expect([...problems, ...exitProblems]).toEqual([])
      if (solved) expectSolvedDiagnosis(id, solved)
    })
}

/** The scene, and the solution with the seed that learners get. */
export const proveExercise = (path: string): void =>
  withFolder(path, (folder) => {
    if (folder.exercise.exam)
      test(`${folder.exercise.id}: each task earns its points independently`, () =>
        expect(folder.exercise.tasks.flatMap(({ needs }) => needs)).toEqual([]))
    testProofs(folder.exercise, [sceneProofOf(folder), solutionProofOf(folder, 1)])
  })

/** The solution with further seeds, the alternatives and the mistakes. */
export const proveExerciseInDepth = (path: string): void =>
  withFolder(path, (folder) =>
    testProofs(folder.exercise, [solutionProofOf(folder, seedsFor(folder.exercise)), ...scriptProofsOf(folder)]),
  )
