/** `kubefold explain`: describes a rule of `kubefold check`, or lists the rules. */
import { allServed } from '../../engine/api/schema-table.ts'
import { type RegisteredRule, RULES, ruleNamed } from '../../engine/check/rules/registry.ts'
import { editDistance } from '../../engine/std/edit-distance.ts'
import { groupBy } from '../../engine/std/group-by.ts'
import { columns, EXIT, type ParsedArgs, type Subcommand, UsageError } from '../arguments/command.ts'
import { closestName } from '../arguments/suggest.ts'
import { ruleText } from '../explain/rule-text.ts'

const RULE_NAMES = RULES.map(({ name }) => name)

const GROUP_NAMES = RULES.map(({ group }) => group)

function groupText([group, rules]: readonly [string, readonly RegisteredRule[]]): string {
  const title = rules[0]!.lint ? `${group} (lints)` : group
  return `${title}:\n${columns(rules.map(({ name, description }) => [name, description]))}`
}

function listText(rules: readonly RegisteredRule[]): string {
  const groups = [...groupBy(rules, ({ group }) => group)].map(groupText)
  return [...groups, 'Run `kubefold explain RULE` for the details and an example.'].join('\n\n')
}

/** Whether this is an argument for `kubectl explain`, such as `pods`, `deploy` or `Service.spec.ports`. */
function namesApiResource(typed: string): boolean {
  const [resource = ''] = typed.toLowerCase().split('.')
  return allServed().some(({ plural, singular, shortNames = [] }) =>
    [plural, singular, ...shortNames].includes(resource),
  )
}

/** A misspelt or abbreviated name, else one that contains the text, else the one that needs the fewest edits, unless they replace half of the text. */
function nearestRuleName(typed: string): string | undefined {
  const word = typed.toLowerCase().replaceAll('/', '-')
  const distanceTo = (name: string): number => editDistance(word, name.toLowerCase())
  const containing = RULE_NAMES.filter((name) => name.toLowerCase().includes(word))
  const candidates =
    containing.length > 0 ? containing : RULE_NAMES.filter((name) => distanceTo(name) < word.length / 2)
  return (
    closestName(word, [...RULE_NAMES, ...GROUP_NAMES]) ??
    candidates.toSorted((a, b) => distanceTo(a) - distanceTo(b))[0]
  )
}

function unknownRuleError(typed: string): UsageError {
  const nearest = nearestRuleName(typed)
  const suggestion = nearest ? `Did you mean "${nearest}"?` : 'Run `kubefold explain` for a list of the rules.'
  const advice = namesApiResource(typed)
    ? `This command explains the rules of kubefold check. For the fields of an API resource, run \`kubectl explain ${typed}\`, which also works in \`kubefold shell\`.`
    : suggestion
  return new UsageError(`unknown rule "${typed}". ${advice}`)
}

function explanationOf(typed: string): string {
  // Reports show the name in brackets, which are easily copied with it.
  const name = typed.replace(/^\[(.*)]$/, '$1')
  const rule = ruleNamed(name)
  if (rule) return ruleText(rule)
  const ofGroup = RULES.filter(({ group }) => group === name)
  if (ofGroup.length > 0) return listText(ofGroup)
  throw unknownRuleError(name)
}

function run({ positionals: [typed] }: ParsedArgs): number {
  console.log(typed ? explanationOf(typed) : listText(RULES))
  return EXIT.ok
}

export const explain: Subcommand = {
  name: 'explain',
  usage: '[RULE]',
  summary: 'Explains a rule of `kubefold check`, with a failing example and its fix.',
  details: [
    'RULE is the name that a report shows in brackets after a finding. Without RULE, the command lists all rules.',
  ],
  examples: [
    ['Explain a finding that ends with [missing-object].', 'kubefold explain missing-object'],
    ['List the rules of one group.', 'kubefold explain security'],
  ],
  pages: ['rules.md', 'lints.md'],
  flags: {},
  maxPositionals: 1,
  completion: RULE_NAMES,
  run,
}
