/**
 * Runs the example of each rule and its fixed twin through the flags of `kubefold check`, on files in memory. The findings of
 * `NAME.example.yaml` are pinned in `NAME.example.txt` and in docs/rules.md. `npm run update:rule-docs` updates both.
 */

import { existsSync, globSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { readConfig } from '../../engine/check/config/read.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { type Finding, findingText } from '../../engine/check/model/findings/finding.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { type ExampleRun, parseExample } from '../../engine/check/rules/examples/parse.ts'
import { RULE_GROUPS } from '../../engine/check/rules/rule-groups.ts'
import { FAULT_KINDS } from '../../engine/search/faults/kinds.ts'
import { readExample, type StoredExample } from '../../scripts/build/rule-examples.js'
import { checkFiles } from '../../tests/helpers/check-files.ts'
import { expectFixesToHelp } from '../../tests/helpers/follow-fixes.ts'
import { ruleReference } from '../explain/reference.ts'
import '../../engine/parts/index.ts'

const ROOT = join(import.meta.dirname, '../..')
const SUFFIX = '.example.yaml'
const CONFIG_FILE = 'kubefold.yaml'

const FAULT_EXAMPLES = FAULT_KINDS.map((kind) => `engine/check/findings/scenarios/scenario-${kind}${SUFFIX}`)

const EXAMPLE_FILES = new Map(
  [...globSync(`engine/check/findings/**/*${SUFFIX}`, { cwd: ROOT }), ...FAULT_EXAMPLES]
    .sort()
    .map((path) => [basename(path, SUFFIX), join(ROOT, path)]),
)

const RULES = new Map(RULE_GROUPS.flatMap(({ rules }) => rules).map((rule) => [rule.name, rule]))

async function findingsOfRun({ args, files: contents }: ExampleRun): Promise<readonly Finding[]> {
  const files = memoryFiles(contents, '/example')
  const configText = contents[CONFIG_FILE]
  if (configText !== undefined) {
    // The command prints the findings of an invalid Config as a usage error, without a report.
    const result = readConfig(configText, CONFIG_FILE, { exists: (path) => files.stat(path) !== undefined })
    if ('findings' in result) return result.findings
  }
  return allFindings(await checkFiles(contents, ...args))
}

/** The data in a replay link is long, and is no part of the wording. */
const pinnedText = (findings: readonly Finding[]): string =>
  `${findings.map(findingText).join('\n')}\n`.replace(/#s=\S+/g, '#s=…')

const findingsByExample = new Map<string, readonly Finding[]>()

/** All findings for the failing input of a rule, from its last run. */
async function findingsOfExample(name: string, failing: ExampleRun): Promise<readonly Finding[]> {
  if (!findingsByExample.has(name)) findingsByExample.set(name, await findingsOfRun(failing))
  return findingsByExample.get(name)!
}

const reportedFindings = async (name: string, failing: ExampleRun): Promise<readonly Finding[]> =>
  (await findingsOfExample(name, failing)).filter(({ rule }) => rule === name)

const reversed = (text: string): string => [...text].reverse().join('')

/** Until the end of the test, every rule writes its text backwards. Equal texts stay equal, but no word can be recognised. */
function reverseTheTextOfAllRules(): void {
  for (const rule of RULES.values()) {
    const { describe } = rule
    const spy = vi.spyOn(rule, 'describe').mockImplementation((cause) => {
      const text = describe(cause)
      return {
        ...text,
        message: reversed(text.message),
        ...(text.because && { because: text.because.map(reversed) }),
        ...(text.fix && { fix: reversed(text.fix) }),
      }
    })
    onTestFinished(() => spy.mockRestore())
  }
}

const withoutText = ({ rule, severity, place, object, isInconclusive, cause }: Finding) => ({
  rule,
  severity,
  place,
  object,
  isInconclusive,
  cause: cause.type,
})

test('every rule has an example', () => {
  expect([...EXAMPLE_FILES.keys()].sort()).toEqual([...RULES.keys()].sort())
})

test.each([...EXAMPLE_FILES])('%s', async (name, path) => {
  const example = parseExample(readExample(path))
  if ('reason' in example) {
    expect(existsSync(join(ROOT, example.testFile))).toBe(true)
    return
  }
  const isOfRule = (finding: Finding): boolean => finding.rule === name
  // `npm run test-the-tests` repeats this test in one process, where an earlier run's findings would hide the mutant.
  findingsByExample.delete(name)
  const reported = await reportedFindings(name, example.failing)
  expect(reported.map(({ severity }) => severity)).toContain(RULES.get(name)!.severity)
  await expect(pinnedText(reported)).toMatchFileSnapshot(path.replace(/yaml$/, 'txt'))
  await expectFixesToHelp(example.failing, await findingsOfExample(name, example.failing), name)

  const afterFix = await findingsOfRun(example.fixed)
  const remaining = afterFix.filter((one) => isOfRule(one) || one.severity === 'error' || one.isInconclusive)
  expect(remaining.map(findingText)).toEqual([])
})

const RUNNABLE_EXAMPLES = [...EXAMPLE_FILES].flatMap(([name, path]) => {
  const example = parseExample(readExample(path))
  return 'reason' in example ? [] : [[name, example.failing] as const]
})

test.each(RUNNABLE_EXAMPLES)('%s: no decision depends on the text of a finding', async (name, failing) => {
  const expected = await findingsOfExample(name, failing)
  reverseTheTextOfAllRules()
  const findings = await findingsOfRun(failing)
  expect(findings.map(withoutText)).toEqual(expected.map(withoutText))
  expect(findings.map(({ message }) => message)).not.toEqual(expected.map(({ message }) => message))
})

test('docs/rules.md is up to date', async () => {
  // The pinned files are not read, because --update writes them only after the last test.
  const examples = new Map<string, StoredExample>()
  for (const [name, path] of EXAMPLE_FILES) {
    const text = readExample(path)
    const example = parseExample(text)
    if ('reason' in example) examples.set(name, { text })
    else examples.set(name, { text, findings: pinnedText(await reportedFindings(name, example.failing)) })
  }
  await expect(ruleReference((name) => examples.get(name)!)).toMatchFileSnapshot(join(ROOT, 'docs/rules.md'))
}, 120_000)
