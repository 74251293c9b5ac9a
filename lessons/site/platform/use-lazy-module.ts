/** Loads a component's code when the component is first shown. */
import { useEffect, useState } from 'preact/hooks'

/** Undefined while it loads. After a failure, it tries again when the network returns. */
export function useLazyModule<Module extends object>(load: () => Promise<Module>): Module | 'failed' | undefined {
  const [module, setModule] = useState<Module | 'failed'>()
  useEffect(() => {
    const attempt = (): void =>
      void load().then(setModule, () => {
        setModule('failed')
        addEventListener('online', attempt, { once: true })
      })
    attempt()
    return () => removeEventListener('online', attempt)
  }, [])
  return module
}
