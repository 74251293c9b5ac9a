/** Makes a component whose code is downloaded when it is first shown. */
import type { ComponentChildren, ComponentType, FunctionComponent } from 'preact'
import { useLazyModule } from '../platform/use-lazy-module.ts'
import { NotLoaded } from './NotLoaded.tsx'

interface Fallbacks<Props> {
  readonly loading?: (props: Props) => ComponentChildren
  /** By default, the failure is shown with a button that reloads the page. */
  readonly failed?: (props: Props) => ComponentChildren
}

export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  { loading, failed = () => <NotLoaded /> }: Fallbacks<NoInfer<Props>> = {},
): FunctionComponent<Props> {
  /** It lets the component appear at once from the second time on. */
  let loaded: { readonly Component: ComponentType<Props> } | undefined
  return function Lazy(props) {
    const module = useLazyModule(async () => (loaded ??= { Component: await load() })) ?? loaded
    if (typeof module === 'object') return <module.Component {...props} />
    return module === 'failed' ? failed(props) : loading?.(props)
  }
}
