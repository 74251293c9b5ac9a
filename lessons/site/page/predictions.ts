/**
 * A prediction is a question in a lesson whose answer is collapsed. This file expands the answer once the reader has
 * run the commands above it, by button or by typing.
 */
import { countRuns } from './command-runs.ts'
import { commandHistory, getState, subscribe } from './connection.ts'

/** `earlier` are the lesson's commands before the block, which may include the same ones. */
export function revealWhenRun(block: Element, commands: readonly string[], earlier: readonly string[]): void {
  const answer = block.nextElementSibling
  if (!(answer instanceof HTMLDetailsElement && answer.matches('.prediction'))) return
  const earlierRuns = countRuns(commands, earlier)
  let clickedAt: number | undefined
  block.addEventListener('click', ({ target }) => {
    if (target instanceof HTMLButtonElement) clickedAt ??= commandHistory().length
  })
  const hasRun = (history: readonly string[]): boolean =>
    countRuns(commands, history) > earlierRuns ||
    (clickedAt !== undefined && countRuns(commands, history.slice(clickedAt)) > 0)
  let checkedCount = 0
  const stop = subscribe(() => {
    const { actionCount, frame } = getState()
    if (actionCount === checkedCount || frame?.busy) return
    checkedCount = actionCount
    if (!hasRun(commandHistory())) return
    answer.open = true
    stop()
  })
}
