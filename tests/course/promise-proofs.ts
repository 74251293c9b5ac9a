/** Each promise of a chapter is in its lesson, is broken at the start, and is kept by its solution and by none of its mistakes. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readPromiseFolder } from '../../exercises/promises/disk.ts'
import { promiseProofsOf } from '../../exercises/promises/prove.ts'
import { promiseIdOf } from '../../exercises/promises/task.ts'
import { promiseFoldersOf } from '../../lessons/site/features/promises/catalogue.ts'

export function provePromises(chapter: string): void {
  for (const path of promiseFoldersOf(chapter)) {
    const folder = readPromiseFolder(path)
    const { name, title, also, hints, attackHint = [], conditionHint = [] } = folder.task
    describe(promiseIdOf(name), () => {
      test('its lesson shows it in both languages', () => {
        for (const file of ['en.mdx', 'zh-cn.mdx'])
          expect(readFileSync(join(path, '../..', file), 'utf8')).toContain(`<BreakPromise name="${name}" />`)
        for (const text of [title, also, hints, attackHint, conditionHint].flat())
          expect(text['zh-cn']).not.toBe(text.en)
      })
      for (const proof of promiseProofsOf(folder)) test(proof.title, () => expect(proof.run().problems).toEqual([]))
    })
  }
}
