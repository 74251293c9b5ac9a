/**
 * Tells the commands that only look from those that change something. The reader's commands are measured. A step of the essay may not
 * have run, so it is judged by its text.
 */
import { onlyLooks } from '../../../session/worker/only-looks.ts'
import type { CommandStep } from '../model.ts'
import type { Run } from './inputs.ts'

const linesOf = (output: string): readonly string[] => output.split('\n').filter((line) => /^(?!Warning)\S/.test(line))

const REFUSAL = /^(error\b|The .* (is invalid|was refused)|bash: )|already exists|File exists|No such file/i
const NO_CHANGE = /( unchanged|\(no change\)| not labeled| already (un)?cordoned)$/

/** Whether all of the output says that the command was refused, or had nothing to do. */
function reportsNoChange(output: string): boolean {
  const lines = linesOf(output)
  const isAboutChange = (line: string): boolean =>
    /^\S+(\/\S+| "\S+") \w+ed\b|rolled back/.test(line) && !NO_CHANGE.test(line)
  return lines.length > 0 && (REFUSAL.test(lines[0]!) || NO_CHANGE.test(lines[0]!)) && !lines.some(isAboutChange)
}

export const isChangingStep = ({ command, output }: Pick<CommandStep, 'command' | 'output'>): boolean =>
  !onlyLooks(command) && !reportsNoChange(output)

/** A command that does not end by itself, such as an editor, can only be judged by its text. */
export function hasEffect(run: Run): boolean {
  if (run.state === 'incomplete') return false
  const comparison = run.state === 'ended' || run.state === 'prompting' ? run.compareWith('') : undefined
  return comparison ? !comparison.hasSameState : isChangingStep({ command: run.typed, output: run.output })
}
