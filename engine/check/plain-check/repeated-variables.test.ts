/** The API server's warning about a repeated variable is advice, unless a value is lost. */
import { expect, test } from 'vitest'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { allFindings } from '../report/results/findings.ts'
import { deployment, yamlOf } from '../rules/fixtures.ts'

const FROM_FIELD = { valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }

test.each([
  ['another value', { value: 'a' }, { value: 'b' }, [false]],
  ['another source', FROM_FIELD, { value: 'b' }, [false]],
  ['the same value', { value: 'a' }, { value: 'a' }, [undefined]],
  ['the same source', FROM_FIELD, FROM_FIELD, [undefined]],
  ['a value that extends the first', { value: 'a' }, { value: '$(MODE),b' }, []],
])('a second entry with %s', async (_title, first, second, isAdvice) => {
  const env = [first, second].map((entry) => ({ name: 'MODE', ...entry }))
  const report = await checkFiles({ 'app.yaml': yamlOf([deployment({ main: { env } })]) }, '.', '--static')
  const warnings = allFindings(report).filter(({ rule }) => rule === 'api-warning')
  expect(warnings.map((finding) => finding.isAdvice)).toEqual(isAdvice)
})
