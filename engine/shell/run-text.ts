/** Runs a text as a script in the current shell, for `eval`, `source` and traps. */

import type { Work } from './interpreter/context.ts'
import { complain } from './interpreter/pipes.ts'
import { parseScript } from './parse.ts'
import type { Task } from './state.ts'

export function runText(work: Work, task: Task, text: string, positional?: readonly string[]): number | undefined {
  const parsed = parseScript(text)
  if ('script' in parsed) {
    if (positional) task.frames.push({ is: 'call', positional: task.scope.positional, locals: {} })
    if (positional) task.scope.positional = positional
    task.frames.push({ is: 'script', script: parsed.script, item: 0, pipeline: 0 })
    task.scope.lastCode = 0
    return undefined
  }
  complain(work, task, 'error' in parsed ? parsed.error : 'syntax error: unexpected end of file')
  return 2
}
