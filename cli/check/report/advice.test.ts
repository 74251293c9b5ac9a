import { expect, test } from 'vitest'
import { type IntendedObject, missingObjectRule } from '../../../engine/check/findings/cluster/missing-object.ts'
import { createFinding } from '../../../engine/check/findings/rule.ts'
import type { Report } from '../../../engine/check/model/results/report.ts'
import { withAdviceApart } from '../../../engine/check/report/wording/advice.ts'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { marksOf } from './html/graph.ts'
import { reportText } from './text.ts'

const pod = (name: string, more = '') =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec:\n  containers: [{name: main, image: nginx${more}}]\n`

const textOf = async (files: Record<string, string>, ...args: string[]) =>
  reportText(await checkFiles(files, ...args, '--static'), { color: false, readSource: () => undefined })

test('a rule of advice takes one line, after a warning that predicts a failure', async () => {
  const files = { 'a.yaml': pod('a'), 'b.yaml': pod('b', ', livenessProbe: {tcpSocket: {port: web}}') }
  const text = await textOf(files, '.')
  expect(text).toMatch(
    /unknown-probe-port[\s\S]*\nAdvice: a\.yaml:5:\d+ and 1 more: .* Pin a version or a digest\. \[latest-tag\]\n/,
  )
  expect(text).toContain('Passed: 1 warning, 2 pieces of advice')
})

test('with a base, only the advice that the change adds is shown', async () => {
  const files = { 'old/a.yaml': pod('a'), 'new/a.yaml': `# moved\n${pod('a')}`, 'new/b.yaml': pod('b') }
  expect(await textOf(files, 'new', '--base', 'old')).toContain('Advice: new/b.yaml:5:36: Pod default/b')
})

test('a missing object takes one line, unless it is a near miss or a change adds it', async () => {
  const report = await checkFiles(
    { 'old/a.yaml': pod('a'), 'new/a.yaml': pod('a') },
    'new',
    '--base',
    'old',
    '--static',
  )
  const { base: _, ...withoutBase } = report
  const textWith = (start: Report, intended?: IntendedObject) => {
    const reference = { field: 'envFrom', kind: 'Secret', target: 'Secret db', otherUsers: [], intended }
    const cause = { type: 'not-in-input', isClosed: false, isAssumedToExist: true, ...reference } as const
    const finding = createFinding(missingObjectRule, { place: { file: 'a.yaml', line: 1, column: 1 } }, cause)
    return reportText({ ...start, findings: [finding] }, { color: false, readSource: () => undefined })
  }
  expect(textWith(withoutBase)).toMatch(/warning: envFrom: Secret db is not in the input.*\n\n/)
  expect(textWith(withoutBase)).not.toContain('Fix:')
  expect(textWith(withoutBase, { type: 'similar-name', name: 'dbs' })).toContain('Fix: Did you mean')
  expect(textWith(report)).toContain('Fix: Add the Secret')
})

test('the diagram marks an object that has only advice as the verdict counts it', async () => {
  const files = { 'a.yaml': pod('a'), 'b.yaml': pod('b', ', livenessProbe: {tcpSocket: {port: web}}') }
  const checked = await checkFiles(files, '.', '--static')
  const nodes = ['a', 'b'].map(
    (name) => ({ object: `Pod default/${name}`, kind: 'Pod', presence: 'declared', level: 'warning' }) as const,
  )
  const report = { ...checked, applications: [{ ...checked.applications[0]!, graph: { nodes, edges: [] } }] }
  const marks = (options: object) =>
    withAdviceApart(report, 0, options).applications[0]!.graph!.nodes.map((node) => marksOf(node)[0]?.[1])
  expect(marks({})).toEqual(['advice', 'warning'])
  expect(marks({ fullAdvice: ['latest-tag'] })).toEqual(['warning', 'warning'])
})
