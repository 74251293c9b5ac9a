/** Decides when a lesson or its exercise shows the customer's window. */
import { useRef } from 'preact/hooks'
import { useCluster } from '../../session/clusters.ts'
import type { ClusterOrigin } from '../../session/messages.ts'
import { useUiState } from '../../session/use-ui-state.ts'

/** It appears with the Service `web`, and stays if that is deleted. An earlier scene of the exercise may have no shop. */
export function useShopOfLesson(buildsShop: boolean, exercise: ClusterOrigin | undefined): boolean {
  const running = useUiState((state) => state.preset)
  const hasShop = useCluster() === 'lesson' ? buildsShop : exercise?.hasShop === true && exercise.preset === running
  const hasService = useUiState(({ scene }) => scene?.services.some(({ key }) => key === 'default/web') ?? false)
  const hasOpened = useRef(false)
  hasOpened.current = hasShop && running !== undefined && (hasOpened.current || hasService)
  return hasOpened.current
}
