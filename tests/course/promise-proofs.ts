/** Each promise of a chapter is in its lesson, passes `kubefold exercise test`, and rejects the harmful mutants of its solution. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readPromiseFolder } from '../../exercises/promises/disk.ts'
import { judgePromise } from '../../exercises/promises/judge.ts'
import { promiseProofsOf } from '../../exercises/promises/prove.ts'
import { promiseIdOf, repairedSource } from '../../exercises/promises/task.ts'
import { promiseFoldersOf } from '../../lessons/site/features/promises/catalogue.ts'
import { HARMLESS_MUTANTS } from './harmless-promise-mutants.ts'
import { solutionMutantsOf } from './promise-mutants.ts'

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
      for (const proof of promiseProofsOf(folder)) test(proof.title, () => expect(proof.run().problems).toEqual([]))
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
