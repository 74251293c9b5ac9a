/** The Progress menu offers two files, and only one of them can be graded. */
import { expect, test } from 'vitest'
import { STRINGS } from '../../ui/strings.ts'
import { SUBMISSION_STRINGS } from './strings.ts'

test.each(['en', 'zh-cn'] as const)('the help in %s names both buttons by their labels', (language) => {
  const { exportHelp, download } = SUBMISSION_STRINGS[language]
  expect(exportHelp).toContain(STRINGS[language].exportProgress)
  expect(exportHelp).toContain(download)
})
