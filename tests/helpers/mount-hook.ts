/** Runs a hook in a component that draws nothing, so that it needs no DOM. The component is removed when the test ends. */
import { h, render } from 'preact'
import { act } from 'preact/test-utils'
import { onTestFinished, vi } from 'vitest'
import { messagesDelivered } from './fake-worker.ts'

interface MountedHook<Argument, Result> {
  /** What the latest render has returned. */
  readonly result: Result
  readonly renderWith: (argument: Argument) => void
  readonly unmount: () => void
}

export function mountHook<Argument, Result>(
  useHook: (argument: Argument) => Result,
  first: Argument,
): MountedHook<Argument, Result> {
  vi.stubGlobal('document', {})
  const root = {} as HTMLElement
  let result: Result
  const Component = ({ argument }: { readonly argument: Argument }): null => {
    result = useHook(argument)
    return null
  }
  const renderWith = (argument: Argument): void => void act(() => render(h(Component, { argument }), root))
  const unmount = (): void => void act(() => render(null, root))
  onTestFinished(() => {
    vi.stubGlobal('document', {})
    unmount()
    vi.unstubAllGlobals()
  })
  renderWith(first)
  return {
    get result() {
      return result
    },
    renderWith,
    unmount,
  }
}

/** Resolves when the components have rendered what the action and its promises have changed. */
export const rendered = (action: () => unknown = () => {}): Promise<void> =>
  act(async () => {
    await action()
    await messagesDelivered()
  })
