/** The promise on the home page. Its repair is left to its lesson. */
import type { JSX } from 'preact'
import { Game, type GameProps } from '../../features/promises/Game.tsx'

interface Props extends Omit<GameProps, 'next'> {
  readonly lessonUrl: string
  readonly lessonLabel: string
}

export function HomePromise({ lessonUrl, lessonLabel, ...game }: Props): JSX.Element {
  const next = (
    <a class="main" href={lessonUrl}>
      {lessonLabel}
    </a>
  )
  return <Game {...game} next={next} />
}
