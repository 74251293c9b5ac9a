/** Loads a component's code when the component is first shown. */
import { useEffect, useState } from 'preact/hooks'

/** Undefined while it loads. */
export function useLazyModule<Module extends object>(load: () => Promise<Module>): Module | 'failed' | undefined {
  const [module, setModule] = useState<Module | 'failed'>()
  useEffect(() => void load().then(setModule, () => setModule('failed')), [])
  return module
}
