/** Connects components to shared state. */
import type { ReadonlySignal } from '@preact/signals-core'
import { useLayoutEffect, useState } from 'preact/hooks'

export function useSignal<Value>(state: ReadonlySignal<Value>): Value {
  const [value, setValue] = useState(() => state.peek())
  useLayoutEffect(() => state.subscribe((next) => setValue(() => next)), [state])
  return value
}
