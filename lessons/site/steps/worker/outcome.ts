/**
 * Compares what a command has printed with what the essay shows. The exit code would not do: a pipe hides it, "No resources found"
 * has the code 0, and a step that is meant to fail can fail for another reason.
 */
import type { CommandStep } from '../model.ts'
import type { Run } from './inputs.ts'
import { surplus } from './spelling.ts'

/** `differs`: the command has worked, but shows something else. */
export type Outcome = 'same' | 'differs' | 'failed'

/** Generated names, ages, addresses, times and IDs differ from run to run. */
const VARYING =
  /-[bcdfghj-np-tv-xz24-9]{5,10}\b|\b(\d+(ms|[smhd]))+\b|\d+([.:]\d+)+|\b(?=[a-f]*\d)[\da-f]{4,}\b|\bnode-\d/g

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

export function outcomeOf(run: Run, step: CommandStep): Outcome {
  if (shapeOf(run.output) === shapeOf(step.output))
    return run.state === 'interrupted' && run.output === '' ? 'failed' : 'same'
  const expected = new Set(wordsOf(step.output))
  const isUnexpected = (line: string): boolean => {
    const words = wordsOf(line)
    return words.filter((word) => !expected.has(word)).length > words.length / 4
  }
  const isSilent = isEmpty(run.output) && !isEmpty(step.output) && !step.command.endsWith('&')
  return isSilent || errorLinesOf(run).some(isUnexpected) ? 'failed' : 'differs'
}
