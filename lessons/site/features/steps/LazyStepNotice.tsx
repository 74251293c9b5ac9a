/** Loads the code that follows the reader through an essay, once there may be a step to tick or a slip to explain. */

import type { JSX } from 'preact'
import type { Language } from '../../platform/language.ts'
import { commandKey } from '../../session/command-runs.ts'
import { commandHistory } from '../../session/recording.ts'
import type { UiState } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import { PAGE_STEPS } from './page-steps.ts'

interface Props {
  readonly language: Language
}

function isNeeded({ preset, actionCount, frame }: UiState): boolean {
  if (!preset?.startsWith('lesson:') || PAGE_STEPS.length === 0) return false
  if (actionCount > 1 || frame?.hasFailed || frame?.catchUp) return true
  // A first look at the cluster needs no download, unless it is a step.
  const key = commandKey(commandHistory()[0] ?? 'ls')
  return (
    !/^(ls|kubectl get \w+)$/.test(key) ||
    PAGE_STEPS.some((step) => step.type === 'command' && commandKey(step.command) === key)
  )
}

const StepNotice = lazyComponent<Props>(async () => (await import('./StepNotice.tsx')).StepNotice, {
  failed: () => null,
})

export const LazyStepNotice = (props: Props): JSX.Element | null =>
  useUiState(isNeeded) ? <StepNotice {...props} /> : null
