/** Generates docs/rules.md from the registry of rules and their examples. */
import { RISK_GROUP } from '../../engine/check/findings/risks/risk-rules.ts'
import { isRiskRule } from '../../engine/check/model/findings/risk-rule.ts'
import { type RegisteredRule, RULES } from '../../engine/check/rules/registry.ts'
import { RULE_GROUPS, type RuleGroup } from '../../engine/check/rules/rule-groups.ts'
import type { StoredExample } from '../../scripts/build/rule-examples.js'
import { type ExampleBlock, exampleBlocks } from './example.ts'
import { whenItRuns } from './wording.ts'

type ExampleOf = (name: string) => StoredExample

const INTRODUCTION = `# Rules

<!-- Generated from engine/check/findings. To update it, run: npm run update:rule-docs -->

Use this page to look up a finding. A finding is one problem that \`kubefold check\` reports, and its first line ends with the name of its **rule** in
brackets, such as \`[missing-object]\`. The entry of each rule says what it finds, why that matters and how to fix it, and most entries have an example.
\`kubefold explain missing-object\` prints the same entry in your terminal.

If the name is not on this page, it is one of the [lints](lints.md). Those report manifests that are valid, but likely to cause trouble.

Each entry gives the usual **severity** of its findings:

| Severity | What it means for the run |
|---|---|
| error | The run fails. |
| warning | The run fails only with \`--fail-on\` or \`--strict\`. |
| note | The finding is information. It often names something that was not checked. |

One finding can have another severity than its rule. For example, an error becomes a warning if it depends on something that kubefold had to
[guess](sources.md#guesses). If something could not be checked, the result may also be **inconclusive**, which is neither a pass nor a failure and has an
[exit code](reports.md#exit-codes) of its own. To live with a finding, [accept it or change the severity of its rule](ci.md#accept-existing-findings).

The entries use a few terms of kubefold:

- The **input** is the manifests, charts and kustomizations that you give to kubefold.
- An [**application**](sources.md#applications) is a set of objects that is deployed together, such as a Helm release or a kustomize overlay.
- A **scenario** is an operation or a failure that kubefold [simulates on request](reports.md#scenarios), such as the drain of a node.
- A [**Check**](cookbook.md) is a test that you write in YAML. It has steps, [faults](faults.md) to inject, and expectations that must hold.
- [\`kubefold.yaml\`](config.md) is the file in which you configure kubefold and describe your cluster. In it, \`cluster.assume\` names objects that your
  cluster has although they are not in the input.`

/** A flag, a quoted text, or a character that Markdown would interpret. */
const MARKUP = /"[^"]*"|--[a-z][a-z-]*|[*<|$]/g

/** Flags and quoted text become code, so that their dashes are not typeset as one. */
const toMarkdown = (text: string): string =>
  text.replace(MARKUP, (match) => {
    if (match.startsWith('"')) return `\`${match.slice(1, -1)}\``
    return match.startsWith('--') ? `\`${match}\`` : `\\${match}`
  })

const blockMarkdown = ({ caption, code }: ExampleBlock): string =>
  code ? `${caption}\n\n\`\`\`${code.language}\n${code.text}\n\`\`\`` : caption

/** Leaves out the details below each finding, such as its timeline. */
function withHeadlinesOnly(example: StoredExample): StoredExample {
  if (!example.findings) return example
  const headlines = example.findings.split('\n').filter((line) => !line.startsWith(' '))
  return { ...example, findings: headlines.join('\n') }
}

function exampleParagraphs(rule: RegisteredRule, example: StoredExample): readonly string[] {
  const blocks = exampleBlocks(rule, withHeadlinesOnly(example))
  if (!blocks.some(({ code }) => code)) return blocks.map(({ caption }) => toMarkdown(caption))
  return ['<details><summary>Example</summary>', ...blocks.map(blockMarkdown), '</details>']
}

const ruleParagraphs = (rule: RegisteredRule, exampleOf: ExampleOf): readonly string[] => [
  `### ${rule.name}`,
  `${toMarkdown(rule.description)} Severity: ${rule.severity}. ${whenItRuns(rule)}`,
  `**Why it matters:** ${toMarkdown(rule.why)}`,
  `**Fix:** ${toMarkdown(rule.fix)}`,
  ...(isRiskRule(rule.name) ? [] : exampleParagraphs(rule, exampleOf(rule.name))),
]

const overviewRow = ({ name, severity, description }: RegisteredRule): string =>
  `| [${name}](#${name.toLowerCase()}) | ${severity} | ${toMarkdown(description)} |`

function groupParagraphs({ name, title }: Omit<RuleGroup, 'rules'>, exampleOf: ExampleOf): readonly string[] {
  const rules = RULES.filter(({ group, lint }) => group === name && !lint)
  const overview = ['| Rule | Severity | What it finds |', '|---|---|---|', ...rules.map(overviewRow)]
  return [
    `## Group: ${name}`,
    `${toMarkdown(title)}.`,
    overview.join('\n'),
    ...rules.flatMap((rule) => ruleParagraphs(rule, exampleOf)),
  ]
}

export function ruleReference(exampleOf: ExampleOf): string {
  const paragraphs = [
    INTRODUCTION,
    ...[...RULE_GROUPS, RISK_GROUP].flatMap((group) => groupParagraphs(group, exampleOf)),
  ]
  return `${paragraphs.join('\n\n')}\n`
}
