/** Files and queries inside manifests that are very long or deeply nested. */
import { expect, test } from 'vitest'
import {
  configMap,
  embeddedProblemsIn,
  findingsIn,
  isProblem,
  prometheusRule,
} from '../../../../tests/helpers/embedded-files.ts'

test('a query is reported in a dashboard that is nested too deeply to locate it', async () => {
  const json = `{"a": ${'['.repeat(50_000)}${']'.repeat(50_000)}, "panels": [{"targets": [{"expr": "("}]}]}`
  expect(await embeddedProblemsIn({ 'app.yaml': configMap('a.json', json) })).toMatchObject([
    { rule: 'invalid-promql' },
  ])
})

const chain = (count, operator) => Array.from({ length: count }, (_, at) => `absent(up{job="j${at}"})`).join(operator)
const nested = (open, inner, close, depth) => open.repeat(depth) + inner + close.repeat(depth)

const isGap = ({ rule }) => rule === 'too-large'

test.each([' or ', ' + ', ' ^ ', ' * on(a) group_left(b) '])(
  '550 terms joined by "%s" are checked',
  async (operator) => {
    const valid = { 'app.yaml': prometheusRule(chain(550, operator)) }
    expect((await findingsIn(valid)).filter((one) => isProblem(one) || isGap(one))).toEqual([])
    const invalid = { 'app.yaml': prometheusRule(`${chain(550, operator)}${operator}rate(up)`) }
    expect(await embeddedProblemsIn(invalid)).toMatchObject([
      { message: expect.stringContaining('needs a range vector') },
    ])
  },
)

test.each([
  ['a chain of "or"', prometheusRule(chain(5000, ' or '))],
  ['a chain of "^"', prometheusRule(chain(5000, ' ^ on(a) group_left(b) '))],
  ['brackets', prometheusRule(nested('(', 'up', ')', 5000))],
  ['calls', prometheusRule(nested('abs(', 'up', ')', 5000))],
  ['signs', prometheusRule(nested('-', 'up', '', 5000))],
  ['YAML', configMap('a.yaml', `a: ${nested('[', '1', ']', 5000)}`)],
  ['TOML', configMap('a.toml', `a = ${nested('[', '1', ']', 1001)}`)],
  ['XML', configMap('a.xml', nested('<a>', '1', '</a>', 50_000))],
  ['JSON with a comment', configMap('a.json', `// why\n${nested('[', '1', ']', 50_000)}`)],
])("beyond the parser's limit, %s is a gap", async (_, manifest) => {
  const findings = await findingsIn({ 'app.yaml': manifest })
  expect(findings.filter(isGap)).toMatchObject([
    { severity: 'note', message: expect.stringContaining("kubefold's limit of"), gap: {} },
  ])
  expect(findings.filter(isProblem)).toEqual([])
})
