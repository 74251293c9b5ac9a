/** The text that `kubefold explain RULE` prints. */

import { fileURLToPath } from 'node:url'
import { checkTimeBudgetRule } from '../../engine/check/findings/checks/check-time-budget.ts'
import { invalidConfigRule } from '../../engine/check/findings/config/invalid-config.ts'
import { staleBaselineRule } from '../../engine/check/findings/config/stale-baseline.ts'
import { unusedIgnoreRule } from '../../engine/check/findings/config/unused-ignore.ts'
import { isRiskRule } from '../../engine/check/model/findings/risk-rule.ts'
import type { RegisteredRule } from '../../engine/check/rules/registry.ts'
import { ruleExamples } from '../../scripts/build/rule-examples.js'
import { type ExampleBlock, exampleBlocks } from './example.ts'
import { whenItRuns } from './wording.ts'

/** The built command is in dist/cli, which is as deep as this folder. */
const DOCS = new URL('../../docs/', import.meta.url)

/** These are reported before or after the step that accepts findings. */
const NEVER_ACCEPTED = [invalidConfigRule.name, checkTimeBudgetRule.name]

/** These are about the entries that accept findings, so no such entry covers them. */
const ONLY_SEVERITY_APPLIES = [unusedIgnoreRule.name, staleBaselineRule.name]

const WATCH_A_RISK =
  'There is no example. To watch it happen to your application, run `kubefold risks PATH --report risks.html`.'

const indented = (text: string): string => text.replace(/^(?=.)/gm, '  ')

const section = (title: string, paragraphs: readonly string[]): string =>
  `${title}\n${indented(paragraphs.join('\n\n'))}`

const blockText = ({ caption, code }: ExampleBlock): string => (code ? `${caption}\n${indented(code.text)}` : caption)

function waysToAccept({ name, lint }: RegisteredRule): readonly string[] {
  if (NEVER_ACCEPTED.includes(name)) return ['This finding cannot be accepted or turned off.']
  const bySeverity = `To turn the rule off, or to make it an error, a warning or a note, add to kubefold.yaml:\n  severity: {${name}: off}`
  if (ONLY_SEVERITY_APPLIES.includes(name)) return [bySeverity]
  return [
    `If the finding names an object, annotate that object:\n  ignore.kubefold/${name}: REASON`,
    `For a file or a folder, add to kubefold.yaml:\n  ignore: [{rule: ${name}, path: PATH, reason: REASON}]`,
    bySeverity,
    ...(lint ? [`For one run, pass --lint ${name}=off.`] : []),
  ]
}

function referenceLink({ name, lint }: RegisteredRule): string {
  const page = fileURLToPath(new URL(lint ? 'lints.md' : 'rules.md', DOCS))
  return `${page}#${name.toLowerCase()}`
}

export function ruleText(rule: RegisteredRule): string {
  const facts = [
    rule.lint ? `A lint of the group ${rule.group}.` : `Group: ${rule.group}.`,
    `Severity: ${rule.severity}.`,
    whenItRuns(rule),
    ...rule.formerNames.map((name) => `Former name: ${name}.`),
  ]
  return [
    `${rule.name}: ${rule.description}\n${facts.join(' ')}`,
    section('Why it matters', [rule.why]),
    section('How to fix it', [rule.fix]),
    section(
      'Example',
      isRiskRule(rule.name) ? [WATCH_A_RISK] : exampleBlocks(rule, ruleExamples()[rule.name]!).map(blockText),
    ),
    section('How to accept it', waysToAccept(rule)),
    `Reference: ${referenceLink(rule)}`,
  ].join('\n\n')
}
