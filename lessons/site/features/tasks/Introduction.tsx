/** The text above the tasks of an exercise or an exam question. */
import type { JSX } from 'preact'
import { InlineCode } from '../../ui/InlineCode.tsx'
import type { ExerciseProse } from './exercise-prose.ts'

export const Introduction = ({ prose }: { readonly prose: ExerciseProse }): JSX.Element => (
  <>
    {prose.introduction.map((text) => (
      <p class="introduction" key={text}>
        <InlineCode text={text} />
      </p>
    ))}
  </>
)
