/** Hooks that subscribe components to the shared UI state. */
import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import type { Scene } from '../worker/scene.ts'
import { current, NOTHING_SHOWN, type Shown, subscribe } from './connection.ts'

/**
 * Rerenders when the selected value changes. It starts from the initial state that the build rendered, because an
 * island that hydrates late would otherwise keep stale markup.
 */
export function useShown<T>(pick: (shown: Shown) => T): T {
  const [value, setValue] = useState(() => pick(NOTHING_SHOWN))
  useLayoutEffect(() => {
    const look = () => setValue(() => pick(current()))
    look()
    return subscribe(look)
  }, [])
  return value
}

const isSystem = ({ key }: { readonly key: string }): boolean => key.startsWith('kube-')

export const withoutSystem = (scene: Scene): Scene => ({
  ...scene,
  pods: scene.pods.filter((pod) => !isSystem(pod)),
  deployments: scene.deployments.filter((deployment) => !isSystem(deployment)),
  replicaSets: scene.replicaSets.filter((set) => !isSystem(set)),
  services: scene.services.filter((service) => !isSystem(service)),
  ingresses: scene.ingresses.filter((ingress) => !isSystem(ingress)),
  happenings: scene.happenings.filter((happening) => !isSystem(happening)),
})

/** The scene, without system objects unless they are enabled. */
export function useScene(): Scene | undefined {
  const scene = useShown((shown) => shown.scene)
  const system = useShown((shown) => shown.system)
  return useMemo(() => (scene && !system ? withoutSystem(scene) : scene), [scene, system])
}
