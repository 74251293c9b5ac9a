/** The mistakes of a manifest, below its editor. */
import type { JSX } from 'preact'
import { InlineCode } from '../../ui/InlineCode.tsx'
import type { FileProblem } from '../editor/problems.ts'
import { fileStrings } from './strings.ts'

export function Problems({ problems }: { readonly problems: readonly FileProblem[] }): JSX.Element {
  if (problems.length === 0) return <p class="quiet">{fileStrings().noProblems}</p>
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a list that scrolls must be reachable by keyboard
    <ul class="problems" tabIndex={0}>
      {problems.map(({ line, message: label }) => (
        <li key={`${line} ${label}`}>
          <b>{fileStrings().atLine.replace('{line}', String(line))}</b> <InlineCode text={label} />
        </li>
      ))}
    </ul>
  )
}
