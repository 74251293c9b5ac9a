/** The place of the map in the workspace. Its code is loaded once that place is visible. */

import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { useCluster } from '../../session/clusters.ts'
import type { PaneProps } from '../../session/pane-props.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import { STRINGS } from '../../ui/strings.ts'
import type { Topic } from './topics.ts'

export type MapView = 'applications' | 'nodes'

/** What a lesson's front matter says about its map. */
export interface MapSettings {
  /** The view that the map opens with. */
  readonly map?: MapView | undefined
  /** The fields that the map writes on its objects. */
  readonly mapTopic?: Topic | undefined
  readonly mapRevealsAnswers?: boolean | undefined
  readonly mapTopicInExercise?: boolean | undefined
  /** The map draws the control plane, even while it works. */
  readonly controlPlane?: boolean | undefined
}

export type MapProps = MapSettings & Pick<PaneProps, 'language' | 'kind'>

const opening = (language: Language): JSX.Element => <p class="opening">{STRINGS[language].opening}</p>

const ClusterMap = lazyComponent(async () => (await import('./ClusterMap.tsx')).ClusterMap, {
  loading: ({ language }) => opening(language),
})

let wasVisible = false

/** It stays true when the learner visits another tab and returns. */
let wasRequested = false

/** A map that would reveal an exercise's answers is drawn only on request. */
export function MapPane(props: MapProps): JSX.Element {
  const revealsAnswers = useCluster() !== 'lesson' && props.mapRevealsAnswers
  const pane = useRef<HTMLDivElement>(null)
  const [isVisible, setVisible] = useState(wasVisible)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return
      observer.disconnect()
      setVisible((wasVisible = true))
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
      ) : isVisible ? (
        <ClusterMap {...props} pane={pane} />
      ) : (
        opening(props.language)
      )}
    </div>
  )
}
