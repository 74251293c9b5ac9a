/** Runs a text as a script in the current shell, for `eval`, `source` and traps. */

import type { Interpreter } from './interpreter/context.ts'
import { printError } from './interpreter/pipes.ts'
import { parseScript } from './parse.ts'
import type { Task } from './state.ts'

export function runText(interpreter: Interpreter, task: Task, text: string): number | undefined {
  // Parsing is not charged through the scope, because an EXIT trap starts outside any step.
  interpreter.budget -= text.length >> 2
  const parsed = parseScript(text)
  if ('script' in parsed) {
    task.frames.push({ kind: 'script', script: parsed.script, item: 0, pipeline: 0 })
    if (parsed.script.length === 0) task.scope.lastCode = 0
    return undefined
  }
  printError(interpreter, task, 'error' in parsed ? parsed.error : 'syntax error: unexpected end of file')
  return 2
}
