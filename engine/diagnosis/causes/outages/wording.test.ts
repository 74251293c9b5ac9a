import { expect, test } from 'vitest'
import { outageWordingOf } from './wording.ts'

test.each(['en', 'zh-cn'])('an exclusive volume needs no claim in %s', (language) => {
  const cause = { type: 'exclusive-volume', isMultiAttach: true }
  const { statement } = outageWordingOf({ cause, subject: 'Deployment default/web' }, language)
  expect(statement).toContain('ReadWriteOnce')
  expect(statement).not.toContain('undefined')
})
