/** The compiler demands both languages of a `Bilingual` text. These tests catch English that was pasted in the place of the Chinese. */
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { STRINGS } from '../../lessons/site/ui/strings.ts'

const isChinese = (text: string): boolean => /\p{sc=Han}/u.test(text)

/** The formatter puts a call on one line, or each of its two arguments on a line of its own. */
const CALL = /\bbilingual\((?:\n.*\n.*|['"`].*)/g

test('every note, piece of advice and entry of the activity log has a Chinese text', () => {
  const calls = globSync('{engine,cli,lessons/shared,lessons/site}/**/*.{ts,tsx}').flatMap(
    (path) => readFileSync(path, 'utf8').match(CALL) ?? [],
  )
  expect(calls.length).toBeGreaterThan(100)
  expect(calls.filter((call) => !isChinese(call))).toEqual([])
})

test('only single names, such as Deployment, stay in English in the Chinese workspace', () => {
  expect(Object.values(STRINGS['zh-cn']).filter((text) => text.includes(' ') && !isChinese(text))).toEqual([])
})
