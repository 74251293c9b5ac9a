/** Shows one of the cluster panel's panes whose code is loaded on first use. */
import { useEffect, useState } from 'preact/hooks'
import type { Strings } from '../ui/strings.ts'

type Panes = typeof import('./later-panes.ts')

interface LaterPaneProps {
  readonly name: keyof Panes
  readonly strings: Strings
  /** Nothing is loaded while this is false. */
  readonly isWanted?: boolean
}

let loaded: Panes | undefined

export function LaterPane({ name, strings, isWanted = true }: LaterPaneProps) {
  const [panes, setPanes] = useState<Panes | 'failed' | undefined>(loaded)
  useEffect(() => {
    if (isWanted)
      import('./later-panes.ts').then(
        (module) => setPanes((loaded = module)),
        () => setPanes('failed'),
      )
  }, [isWanted, name])
  if (panes === 'failed' && isWanted) return <p class="opening">{strings.paneNotLoaded}</p>
  if (typeof panes !== 'object') return null
  const Pane = panes[name]
  return <Pane strings={strings} />
}
