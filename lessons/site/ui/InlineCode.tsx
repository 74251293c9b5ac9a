/** Plain text in which spans between backticks are shown as code. */
import type { JSX } from 'preact'
import { splitAtFlags } from './flag-start.ts'

const withWholeFlags = (code: string) =>
  splitAtFlags(code).map((part, index) =>
    index % 2 === 1 ? (
      <span key={index} class="flag-start">
        {part}
      </span>
    ) : (
      part
    ),
  )

export const InlineCode = ({ text }: { readonly text: string }): JSX.Element => (
  <>
    {text
      .split(/`([^`]+)`/)
      .map((part, index) => (index % 2 === 1 ? <code key={part}>{withWholeFlags(part)}</code> : part))}
  </>
)
