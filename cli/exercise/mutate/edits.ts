/** Generates mutants that drop a command, change a value or add an unsafe flag. A Step is one command of the solution. */
import { lookalikesOf, neighborOf } from './neighbors.ts'
import { type Mutant, type Step, textsOf } from './reference.ts'
import { mentions, valuesIn, wordPattern } from './wording.ts'

/** A single command that only reads or waits. */
const PASSIVE = /^(?:sleep|kubectl (?:get|describe|logs|top|wait|rollout status|auth can-i)) [^\n;&|>]*$/

/** The command that answers a question: `answer TASK TEXT`. */
const ANSWER = /^(answer \S+ )(.+)$/

/** One mutant for each occurrence of `value`, which becomes `other`. A comment such as `# exit 1` is not searched. */
function valueMutants(lines: readonly string[], at: number, value: string, other: string): readonly Mutant[] {
  const common = { id: `value:${value.replace(/\s+/g, '_')}`, description: `${other} instead of ${value}`, at }
  return lines.flatMap((line, row) =>
    [...line.replace(/\s# exit .*/, '').matchAll(wordPattern(value))].map(({ index }) => ({
      ...common,
      lines: lines.with(row, line.slice(0, index) + other + line.slice(index + value.length)),
    })),
  )
}

function mutantsOfStep(step: Step, at: number, values: readonly string[]): readonly Mutant[] {
  const lines = textsOf(step)
  const command = lines.join('\n')
  if (PASSIVE.test(command)) return []
  const drop = { id: 'drop', description: 'without this command', at, lines: [] }
  const [, prompt, answer] = ANSWER.exec(command) ?? []
  if (answer !== undefined) {
    const wrong = answer.includes('$') ? 'other' : neighborOf(answer)
    return [drop, { id: 'answer', description: 'another answer', at, lines: [`${prompt}${wrong}`] }]
  }
  const unsafe = lines.map((line) => line.replace(/\bkubectl drain /, '$&--disable-eviction '))
  return [
    drop,
    ...values.flatMap((value) =>
      [neighborOf(value), ...lookalikesOf(value)].flatMap((other) => valueMutants(lines, at, value, other)),
    ),
    { id: 'unsafe', description: 'a drain that bypasses PodDisruptionBudgets', at, lines: unsafe },
  ]
}

/** Changes all occurrences at once, so that a name and the references to it, or a label and its selector, still agree. */
function consistentMutants(steps: readonly Step[], value: string): readonly Mutant[] {
  const commands = steps.map((step) => textsOf(step).join('\n'))
  const at = commands.findIndex((command) => mentions(command, value) && !PASSIVE.test(command))
  if (at < 0 || commands.join('\n').match(wordPattern(value))!.length < 2) return []
  const rewrite = (line: string): string => line.replace(wordPattern(value), () => neighborOf(value))
  const [first] = valueMutants(textsOf(steps[at]!), at, value, neighborOf(value))
  if (!first) return []
  return [
    { ...first, description: `${first.description}, from here on`, lines: textsOf(steps[at]!).map(rewrite), rewrite },
  ]
}

/** `text` is the statement of the exercise. Only the values that it names are changed. */
export function editMutants(steps: readonly Step[], text: string): readonly Mutant[] {
  const values = valuesIn(text)
  // It starts with the original steps, so a mutant that changes nothing is dropped like a duplicate.
  const seen = new Set(steps.map((step, at) => [at, ...textsOf(step)].join('\n')))
  function isNew({ at, lines }: Mutant): boolean {
    const key = [at, ...lines].join('\n')
    if (seen.has(key)) return false
    seen.add(key)
    return true
  }
  return [
    ...steps.flatMap((step, at) => mutantsOfStep(step, at, values)).filter(isNew),
    ...values.filter((value) => !/^\d$/.test(value)).flatMap((value) => consistentMutants(steps, value)),
  ]
}
