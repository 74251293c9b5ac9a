/**
 * Compares a command's output and exit code with the essay's. The exit code alone would not do: a pipe hides it, "No resources found"
 * has the code 0, and a step that is meant to fail can fail for another reason.
 */
import type { CommandStep } from '../model.ts'
import type { Run } from './inputs.ts'
import { isSameSample } from './samples.ts'
import { surplus } from './spelling.ts'

/** `differs`: the command has worked, but shows something else. */
export type Outcome = 'same' | 'differs' | 'failed'

/** Generated names, ages, addresses, times, IDs and the counts of Events differ from run to run. */
const VARYING =
  /-[bcdfghj-np-tv-xz24-9]{5,10}\b|\b(\d+(ms|[smhd]))+\b|\d+([.:]\d+)+|\b(?=[a-f]*\d)[\da-f]{4,}\b|\bnode-\d|(?<=\()x\d+/g

const shapeOf = (output: string): string => output.replace(VARYING, '').split(/\s+/).filter(Boolean).sort().join(' ')

export const wordsOf = (text: string): readonly string[] => text.replace(VARYING, '').match(/[a-z][a-z-]+/gi) ?? []

const ERROR =
  /\b(error|fatal|failed|cannot|could not|unable|invalid|unknown|refused|denied|timed out|not found|no such|no resources found)\b|^(curl|bash|sh): /i

/** An ssh session has one stream, so there only the words tell an error. Programs also write progress to stderr. */
const errorLinesOf = ({ errors, output, typed, opener }: Run): readonly string[] =>
  (opener || /^ssh |2>&1/.test(typed) ? output : errors)
    .split('\n')
    .filter((line) => ERROR.test(line) && !line.startsWith('Warning'))

/** A table without rows still has its header. */
const isEmpty = (output: string): boolean => /^([A-Z][A-Z\d ()%_-]{3,})?$/.test(output.trim())

/** The words of the lines that only the run or only the essay has. */
export function differingWords(run: Run, step: CommandStep): readonly string[] {
  const own = run.output.split('\n').map(shapeOf)
  const shown = step.output.split('\n').map(shapeOf)
  return wordsOf([...surplus(own, shown), ...surplus(shown, own)].join(' '))
}

/** A line with several commands may end with 0 although one of them has failed. */
const SEVERAL_COMMANDS = /[|;\n]|&( |$)|\$\(|\.sh\b/

/** `isConfirmed`: the command has printed something, and the essay shows the same. */
function endsOtherwise(run: Run, { command, exitCodes = [] }: CommandStep, isConfirmed: boolean): boolean {
  if (run.state === 'interrupted') return !isConfirmed
  const isSingle = !SEVERAL_COMMANDS.test(command)
  // Finding the code may take a replay, and here the output already tells it.
  if (isConfirmed && isSingle && !command.includes('>')) return false
  const code = run.exitCode()
  return code === 0 ? isSingle && exitCodes.length > 0 : code !== undefined && !exitCodes.includes(code)
}

export function outcomeOf(run: Run, step: CommandStep): Outcome {
  const isSame = shapeOf(run.output) === shapeOf(step.output) || isSameSample(run.output, step.output)
  if (endsOtherwise(run, step, isSame && run.output !== '')) return 'failed'
  if (isSame) return 'same'
  const expected = new Set(wordsOf(step.output))
  const isUnexpected = (line: string): boolean => {
    const words = wordsOf(line)
    return words.filter((word) => !expected.has(word)).length > words.length / 4
  }
  const isSilent = isEmpty(run.output) && !isEmpty(step.output) && !step.command.endsWith('&')
  return isSilent || errorLinesOf(run).some(isUnexpected) ? 'failed' : 'differs'
}
