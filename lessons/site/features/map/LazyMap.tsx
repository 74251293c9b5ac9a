/** The place of the map in the workspace. Its code is loaded once that place is visible. */
import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { STRINGS } from '../../ui/strings.ts'
import type { Topic } from './topics.ts'

export type MapView = 'applications' | 'nodes'

export interface MapProps {
  readonly language: Language
  /** The view that the map opens with. */
  readonly view: MapView | undefined
  /** The topic that the map opens with. */
  readonly topic?: Topic | undefined
  /** The map opens with the control plane unfolded. */
  readonly controlPlane: boolean | undefined
}

let loaded: typeof import('./ClusterMap.tsx') | undefined

/** It stays true when the learner visits another tab and returns. */
let wasRequested = false

/** A map that would reveal an exercise's answers is drawn only on request. */
export function LazyMap({
  revealsAnswers,
  ...props
}: MapProps & { readonly revealsAnswers?: boolean | undefined }): JSX.Element {
  const pane = useRef<HTMLDivElement>(null)
  const [module, setModule] = useState<typeof loaded | 'failed'>(loaded)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return
      observer.disconnect()
      import('./ClusterMap.tsx').then(
        (code) => setModule((loaded = code)),
        () => setModule('failed'),
      )
    })
    observer.observe(pane.current!)
    return () => observer.disconnect()
  }, [])
  const strings = STRINGS[props.language]
  const [isRequested, setRequested] = useState(wasRequested)
  const request = (): void => {
    setRequested((wasRequested = true))
    pane.current?.focus()
  }
  return (
    <div class="map-pane" ref={pane} tabIndex={revealsAnswers ? -1 : undefined}>
      {revealsAnswers && !isRequested ? (
        <div class="notice">
          <p>{strings.mapRevealsAnswers}</p>
          <button type="button" onClick={request}>
            {strings.showMapAnyway}
          </button>
        </div>
      ) : typeof module === 'object' ? (
        <module.ClusterMap {...props} pane={pane} />
      ) : (
        <p class="opening">{module === 'failed' ? strings.paneNotLoaded : strings.opening}</p>
      )}
    </div>
  )
}
