/** Loads the code that follows the reader through an essay, once there may be a step to tick or a slip to explain. */
import type { JSX } from 'preact'
import type { Language } from '../../platform/language.ts'
import { useLazyModule } from '../../platform/use-lazy-module.ts'
import { commandKey } from '../../session/command-runs.ts'
import { commandHistory, type UiState } from '../../session/connection.ts'
import { useUiState } from '../../session/use-ui-state.ts'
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

function Loaded(props: Props): JSX.Element | null {
  const module = useLazyModule(() => import('./StepNotice.tsx'))
  return typeof module === 'object' ? <module.StepNotice {...props} /> : null
}

export const LazyStepNotice = (props: Props): JSX.Element | null =>
  useUiState(isNeeded) ? <Loaded {...props} /> : null
