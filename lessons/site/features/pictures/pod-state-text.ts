/** The one word for the state of a Pod in a picture. */
import { POD_STATE_NAMES } from '#shared/drawing/pod-states.ts'
import type { Language } from '../../platform/language.ts'
import type { PodDisplayState } from '../../ui/cluster/scene.ts'

export interface PodState {
  readonly health: PodDisplayState
  /** As kubectl shows it. */
  readonly status: string
}

/** A failure has kubectl's reason. */
export const podStateText = ({ health, status }: PodState, language: Language): string =>
  health === 'failing' ? status : POD_STATE_NAMES[language][health]
