/** Tells the host which commands of a pipeline failed, unless the script itself tests their exit code. */
import type { Frame, Task } from '../state.ts'
import type { Node, Pipeline } from '../syntax.ts'
import type { Interpreter } from './context.ts'
import { groupOf } from './tasks.ts'

/** The exit code of a writer whose reader has all that it needs, as in `yes | head`. */
const SIGPIPE = 141

/** The condition of `if`, `while` or `until`, or a pipeline after `!`. */
const testsExitCode = (frame: Frame): boolean =>
  frame.kind === 'if' || frame.kind === 'while' ? frame.condition : frame.kind === 'pipeline' && frame.pipeline.negated

const precedesFallback = (frame: Frame): boolean =>
  frame.kind === 'script' &&
  (frame.script[frame.item]?.pipelines ?? []).slice(frame.pipeline).some(({ after }) => after === '||')

/** Whether the task, or one that waits for it, has such a frame. */
const isWithin = (interpreter: Interpreter, { id }: Task, isMatch: (frame: Frame) => boolean): boolean =>
  [...interpreter.tasks.values()].some(
    (task) => task.frames.some(isMatch) && groupOf(interpreter, task.id).includes(id),
  )

function isComparison(node: Node): boolean {
  if (node.kind !== 'simple') return node.kind === 'test' || node.kind === 'arithmetic'
  const [name] = node.words[0] ?? []
  return name?.kind === 'text' && (name.text === '[' || name.text === 'test')
}

/** Call it after the pipeline's frame is popped. `codes` has an entry for each stage, or one for a negated pipeline. */
export function reportFailures(
  interpreter: Interpreter,
  task: Task,
  { commands }: Pipeline,
  codes: readonly number[],
): void {
  const { onFailure } = interpreter.host
  if (!onFailure || codes.every((code) => code === 0) || isWithin(interpreter, task, testsExitCode)) return
  const list = task.frames.findLast((frame) => frame.kind === 'script')
  const item = list?.script[list.item]
  const isFollowed = list !== undefined && list.pipeline < (item?.pipelines.length ?? 0)
  if (isFollowed && commands.every(isComparison)) return
  const fallback = isWithin(interpreter, task, precedesFallback) && { hasFallback: true }
  for (const [at, code] of codes.entries())
    if (code !== 0 && (code !== SIGPIPE || at === codes.length - 1))
      onFailure({ text: item?.text ?? '', code, ...fallback, ...(codes.length > 1 && { stage: at + 1 }) })
}
