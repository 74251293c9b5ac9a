/** Chooses what the workspace shows. */
import { emitter } from '../platform/emitter.ts'
import type { WhyQuestion } from './messages.ts'
import { type Pane, setState } from './state.ts'

/** An action's result appears in the workspace, which a lesson may have closed. */
export const { on: onWorkspaceWanted, emit: wantWorkspace } = emitter()

export function showPane(pane: Pane): void {
  setState(pane === 'lesson' || pane === 'terminal' ? { pane } : { pane, upper: pane, isFolded: false })
  if (pane !== 'lesson') wantWorkspace()
}

export const foldUpperPane = (isFolded: boolean | undefined): void => setState({ isFolded })

/** Selects the pane above the terminal. A narrow screen stays on its current pane. */
export const showUpperPane = (upper: Pane): void => setState({ upper })

/** Opens the "Why?" panel, or closes it. The question is copied, so that asking it again is a change. */
export function askWhy(question: WhyQuestion | undefined): void {
  setState({ whyQuestion: question && { ...question } })
  if (question) wantWorkspace()
}
