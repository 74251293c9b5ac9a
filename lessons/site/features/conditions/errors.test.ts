import { expect, test } from 'vitest'
import { conditionErrorOf } from './errors.ts'

const UNKNOWN = {
  type: 'invalid-cel',
  compilerError: "undeclared reference to 'restartCount'",
  advice: { type: 'unknown-variable', hasLists: true },
}

test.each(['en', 'zh-cn'])('an unknown name gets an example in %s, unless a known name resembles it', (language) => {
  expect(conditionErrorOf(UNKNOWN, language).message).toContain('pods.exists(p, ')
  expect(conditionErrorOf({ ...UNKNOWN, suggestion: 'pods' }, language).message).not.toContain('pods.exists(p, ')
})
