/** Runs in the browser, and shows frames of a figure side by side for a screenshot. */
import { type JSX, render } from 'preact'
import type { Figure } from '../../lessons/site/features/figures/file/figure.ts'
import type { Frame } from '../../lessons/site/features/figures/protocol.ts'
import { FigureView } from '../../lessons/site/features/figures/view/FigureView.tsx'
import type { Player } from '../../lessons/site/features/figures/view/use-player.ts'
import type { PictureView } from '../../lessons/site/features/pictures/picture.ts'
import type { Language } from '../../lessons/site/platform/language.ts'
import '../../lessons/site/ui/styles/kubefold.css'
import '../../lessons/site/ui/styles/picture.css'
import '../../lessons/shared/shapes.css'
import '../../lessons/site/features/figures/view/figure.css'

export interface Shot {
  readonly figure: Figure
  readonly frame: Frame
  readonly width: number
  readonly language: Language
}

/** By the name of the picture. The script that bundles this file adds those that it needs. */
export const pictureViews = new Map<string, PictureView<unknown>>()

const ignore = (): void => undefined

function viewOf({ figure, frame, width, language }: Shot): JSX.Element {
  const state = frame.isFinished ? 'finished' : 'live'
  const player: Player = {
    frame,
    state,
    error: undefined,
    perform: ignore,
    togglePause: ignore,
    openInTerminal: ignore,
  }
  return (
    <div style={{ width }}>
      <FigureView
        figure={figure}
        language={language}
        player={player}
        pictureView={pictureViews.get(figure.show.picture?.name ?? '')}
      />
    </div>
  )
}

export function draw(shots: readonly Shot[]): void {
  render(null, document.body)
  render(
    <div style={{ display: 'flex', flexWrap: 'wrap', alignItems: 'start', gap: 20 }}>{shots.map(viewOf)}</div>,
    document.body,
  )
}
