/** A promise outside of a lesson. It stores nothing, renders on a server, and starts no worker until the reader comes near. */
import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { PlannedFault } from '#engine/check/model/runs/run-plan.ts'
import type { AttackedRun } from '../player/attacked-run.ts'
import { useConnection } from '../player/connection.ts'
import { Contest, type Turn } from './Contest.tsx'
import { prepareAttack } from './recordings.ts'
import { Surface } from './Surface.tsx'
import type { Setting } from './setting.ts'
import { PROMISE_STRINGS } from './strings.ts'

export interface GameProps extends Pick<Setting, 'source' | 'budget' | 'labels' | 'language'> {
  /** The run without faults. */
  readonly opening: AttackedRun
  /** The main button once the promise is broken. */
  readonly next: ComponentChildren
}

export function Game({ source, budget, labels, language, opening, next }: GameProps): JSX.Element {
  const connection = useConnection(language)
  const [turn, setTurn] = useState<Turn>('attack')
  const [faults, setFaults] = useState<readonly PlannedFault[]>([])
  const [isNear, setNear] = useState(false)
  const tools = (
    <button type="button" onClick={() => setTurn('attack')}>
      {PROMISE_STRINGS[language].stages.attack}
    </button>
  )
  const title = opening.run.properties[0]!.title[language]
  const setting = { source, budget, labels, language, connection, tools, title, isDormant: !isNear }
  useEffect(() => void (isNear && prepareAttack(setting, [])), [isNear])
  return (
    <Surface onPointerEnter={() => setNear(true)} onFocusIn={() => setNear(true)}>
      <Contest {...{ setting, opening, turn, setTurn, faults, setFaults, next }} />
    </Surface>
  )
}
