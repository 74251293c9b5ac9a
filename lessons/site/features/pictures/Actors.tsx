/** A row of actors with their messages, for a picture that is not a drawing of a cluster itself. */
import type { JSX } from 'preact'
import { ACT_STRINGS } from '#shared/drawing/acts/strings.ts'
import { ClusterDrawing } from '#shared/drawing/drawing.ts'
import type { Box } from '#shared/drawing/model.ts'
import type { Language } from '../../platform/language.ts'

interface ActorsProps {
  readonly actors: readonly Box[]
  readonly language: Language
  readonly width: number
}

export const Actors = ({ actors, language, width }: ActorsProps): JSX.Element => (
  <ClusterDrawing
    drawing={{
      rows: [actors.map((actor, index) => ({ ...actor, at: index / Math.max(1, actors.length - 1) }))],
      links: [],
    }}
    label={ACT_STRINGS[language].list}
    language={language}
    expectedWidth={width}
  />
)
