/** Plain text in which spans between backticks are shown as code. */
import type { JSX } from 'preact'

export const InlineCode = ({ text }: { readonly text: string }): JSX.Element => (
  <>{text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 1 ? <code key={part}>{part}</code> : part))}</>
)
