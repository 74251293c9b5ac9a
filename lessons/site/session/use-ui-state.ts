/** Hooks that subscribe components to the page's UI state. */

import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import type { Scene } from '../ui/cluster/scene.ts'
import { isSystem } from '../ui/cluster/system-namespaces.ts'
import { getState, INITIAL_STATE, subscribe, type UiState } from './state.ts'

/**
 * Rerenders when the selected value changes. It starts from the initial state that the build rendered, because an
 * island that hydrates late would otherwise keep stale markup.
 */
export function useUiState<T>(selector: (state: UiState) => T): T {
  const [value, setValue] = useState(() => selector(INITIAL_STATE))
  useLayoutEffect(() => {
    const refresh = () => setValue(() => selector(getState()))
    refresh()
    return subscribe(refresh)
  }, [])
  return value
}

export const useIsDump = (): boolean => useUiState((state) => state.dump !== undefined)

export const withoutSystem = (scene: Scene): Scene => ({
  ...scene,
  pods: scene.pods.filter((pod) => !isSystem(pod)),
  deployments: scene.deployments.filter((deployment) => !isSystem(deployment)),
  replicaSets: scene.replicaSets.filter((set) => !isSystem(set)),
  services: scene.services.filter((service) => !isSystem(service)),
  routes: scene.routes.filter((route) => !isSystem(route)),
  claims: scene.claims.filter((claim) => !isSystem(claim)),
  activity: scene.activity.filter((entry) => !isSystem(entry)),
})

/** The scene, without system objects unless they are enabled. */
export function useScene(): Scene | undefined {
  const scene = useUiState((state) => state.scene)
  const system = useUiState((state) => state.system)
  return useMemo(() => (scene && !system ? withoutSystem(scene) : scene), [scene, system])
}
