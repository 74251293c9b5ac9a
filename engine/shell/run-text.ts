/** Runs a text as a script in the current shell, for `eval`, `source` and traps. */

import type { Interpreter } from './interpreter/context.ts'
import { printError } from './interpreter/pipes.ts'
import { parseScript } from './parse.ts'
import type { Task } from './state.ts'

export function runText(
  work: Interpreter,
  task: Task,
  text: string,
  positional?: readonly string[],
): number | undefined {
  const parsed = parseScript(text)
  if ('script' in parsed) {
    if (positional) task.frames.push({ is: 'call', positional: task.scope.positional, locals: {} })
    if (positional) task.scope.positional = positional
    task.frames.push({ is: 'script', script: parsed.script, item: 0, pipeline: 0 })
    task.scope.lastCode = 0
    return undefined
  }
  printError(work, task, 'error' in parsed ? parsed.error : 'syntax error: unexpected end of file')
  return 2
}
