/** The clock above the map's drawing, and the actors beside or below it. They keep their room while nobody acts, so that nothing moves. */
import type { JSX } from 'preact'
import { actorContent } from '#shared/drawing/actor.ts'
import { ActClock } from '#shared/drawing/acts/act-clock.ts'
import { ActList } from '#shared/drawing/acts/act-list.ts'
import type { Box } from '#shared/drawing/model.ts'
import { prefersReducedMotion } from '#shared/reduced-motion.ts'
import type { Language } from '../../../platform/language.ts'
import { useUiState } from '../../../session/use-ui-state.ts'
import { MAP_STRINGS } from '../strings.ts'
import { actorContextOf, castOf, isOnlyStored, stepActors, waitingActors } from './actors.ts'
import type { MapActivity } from './model.ts'
import type { ShownScene } from './use-map-scene.ts'

interface MapActsProps extends Omit<ShownScene, 'scene'> {
  readonly activity: MapActivity | undefined
  readonly language: Language
  /** The number of actors that there is room for. */
  readonly places: number
}

const NO_ACTIVITY: MapActivity = {
  input: undefined,
  now: 0,
  steps: [],
  isActing: false,
  hasReaction: false,
  waits: [],
  factCount: 0,
}

/** Between the worker's answers, the clock and the countdowns follow the cluster's time, in whole seconds since the input. */
function useTicking(activity: MapActivity): MapActivity {
  const origin = activity.input?.at ?? 0
  const present = useUiState(({ frame }) => origin + 1000 * Math.floor(((frame?.now ?? 0) - origin) / 1000))
  return activity.isActing ? activity : { ...activity, now: Math.max(activity.now, present) }
}

/** Screen readers get the steps from the list of acts. */
const actorRow = (box: Box): JSX.Element => (
  <div key={box.id} class="map-actor" aria-hidden={box.actor!.state !== 'waiting'}>
    {actorContent(box, box.actor!)}
  </div>
)

export function MapActs({ activity: given = NO_ACTIVITY, language, places, ...steppers }: MapActsProps): JSX.Element {
  const strings = MAP_STRINGS[language]
  const activity = useTicking(given)
  const { input, steps, isActing } = activity
  const context = actorContextOf(language, activity)
  // The step that is being played always has a place.
  const waiting = waitingActors(language, activity).slice(0, isActing ? places - 1 : places)
  const acted = prefersReducedMotion() ? [] : stepActors(language, activity)
  const isQuiet = steps.length === 0 && waiting.length === 0
  return (
    <>
      {input && !isQuiet && (
        <ActClock
          language={language}
          activity={context.activity}
          origin={input.at}
          input={input.line ?? strings.yourAction}
          {...steppers}
        />
      )}
      <div class="drawing map-actors">
        {isQuiet && <p>{strings.noActs}</p>}
        <ActList context={context} actors={castOf(steps)} />
        {[...acted, ...waiting].slice(-places).map(actorRow)}
        {acted.length < places && isOnlyStored(activity) && <div class="map-outcome">{strings.onlyStored}</div>}
      </div>
    </>
  )
}
