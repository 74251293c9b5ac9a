import { expect, test } from 'vitest'
import { suggestionLines } from '../../../engine/check/report/wording/suggestions.ts'

test('a suggestion has all of its flags, however long they are', () => {
  const flags = `--set a=${'b'.repeat(200)}`
  const place = { file: 'a.yaml', line: 1, column: 1 }
  const finding = {
    severity: 'note',
    rule: 'helm-render',
    message: 'it fails',
    place,
    doubts: [{ about: 'tried-values' }],
    trigger: { flags },
  }
  expect(suggestionLines({ findings: [finding], applications: [], checks: [] }, false)[0]).toContain(flags)
})

test('a long suggestion keeps its subject and its cause', () => {
  const place = { file: 'a.yaml', line: 1, column: 1 }
  const message = `subject ${'a'.repeat(500)} cause`
  const finding = { severity: 'note', rule: 'helm-render', message, place, doubts: [{ about: 'tried-values' }] }
  expect(suggestionLines({ findings: [finding], applications: [], checks: [] }, false)[0]).toMatch(
    /subject a+…a+ cause/,
  )
})
