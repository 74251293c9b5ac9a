/** Each promise of a chapter is in its lesson, passes `kubefold exercise test`, and rejects the harmful mutants of its solution. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readPromiseFolder } from '../../exercises/promises/disk.ts'
import { judgePromise } from '../../exercises/promises/judge.ts'
import { type PromiseProof, promiseProofsOf, promiseSolutionProofOf } from '../../exercises/promises/prove.ts'
import { promiseIdOf, repairedSource } from '../../exercises/promises/task.ts'
import { promiseFoldersOf } from '../../lessons/site/features/promises/catalogue.ts'
import { HARMLESS_MUTANTS } from './harmless-promise-mutants.ts'
import { solutionMutantsOf } from './promise-mutants.ts'

const testProof = ({ title, run }: PromiseProof): void => test(title, () => expect(run().problems).toEqual([]))

/** The lesson and the solution. */
export function provePromises(chapter: string): void {
  for (const path of promiseFoldersOf(chapter)) {
    const folder = readPromiseFolder(path)
    const { name, title, also, chart = {}, hints, attackHint = [], conditionHint = [] } = folder.task
    describe(promiseIdOf(name), () => {
      test('its lesson shows it in both languages', () => {
        for (const file of ['en.mdx', 'zh-cn.mdx'])
          expect(readFileSync(join(path, '../..', file), 'utf8')).toContain(`<BreakPromise name="${name}" />`)
        for (const text of [title, also, Object.values(chart), hints, attackHint, conditionHint].flat())
          expect(text['zh-cn']).not.toBe(text.en)
      })
      testProof(promiseSolutionProofOf(folder.task))
    })
  }
}

/** The other proofs, and the mutants of the solution. */
export function provePromisesInDepth(chapter: string): void {
  for (const folder of promiseFoldersOf(chapter).map((path) => readPromiseFolder(path))) {
    const { name } = folder.task
    describe(promiseIdOf(name), () => {
      const ofSolution = promiseSolutionProofOf(folder.task)
      for (const proof of promiseProofsOf(folder)) if (proof.title !== ofSolution.title) testProof(proof)
      const mutants = solutionMutantsOf(folder.task)
      const harmless = Object.keys(HARMLESS_MUTANTS[name] ?? {})
      test('its solution has mutants, including those that are listed as harmless', () => {
        expect(mutants.length).toBeGreaterThan(harmless.length)
        expect(mutants.map(({ description }) => description)).toEqual(expect.arrayContaining(harmless))
      })
      for (const { description, repair } of mutants)
        test(`mutant: ${description}`, () => {
          const { verdict } = judgePromise(repairedSource(folder.task, repair))
          expect(verdict === 'kept').toBe(harmless.includes(description))
        })
    })
  }
}
