/** An explorable figure. Its first frame is given, so it is a picture even without JavaScript. */
import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import type { Language } from '../../../platform/language.ts'
import type { Figure } from '../file/figure.ts'
import type { Frame } from '../protocol.ts'
import { useTerms } from '../terms/use-terms.ts'
import { FigureView } from './FigureView.tsx'
import { usePictureView } from './use-picture-view.ts'
import { usePlayer } from './use-player.ts'

export interface StillFigure {
  readonly figure: Figure
  readonly still: Frame
}

interface LiveFigureProps extends StillFigure {
  readonly language: Language
  /** The figure's recorded opening, if it has one. */
  readonly openingUrl?: string | undefined
}

export function LiveFigure({ figure, still, language, openingUrl }: LiveFigureProps): JSX.Element {
  const element = useRef<HTMLFieldSetElement>(null)
  const player = usePlayer(figure, still, language, element, openingUrl)
  const { view, error = player.error } = usePictureView(figure)
  useTerms(element, `${player.frame.narration} ${view !== undefined}`)
  return (
    <FigureView
      figure={figure}
      language={language}
      player={{ ...player, error }}
      pictureView={view}
      element={element}
    />
  )
}
