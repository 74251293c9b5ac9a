/** What the panes of the live player share. */
import type { ComponentChildren, JSX } from 'preact'
import type { Language } from '../../platform/language.ts'
import type { Answered, Ask } from './connection.ts'
import { LIVE_STRINGS } from './strings.ts'

export interface PaneProps {
  readonly ask: Ask
  readonly frame: number
  readonly language: Language
}

/** Stands in for an answer that has not come. */
export const Waiting = ({
  answer,
  language,
}: {
  readonly answer: Pick<Answered<unknown>, 'error'>
  readonly language: Language
}): JSX.Element =>
  answer.error === undefined ? (
    <p class="live-note live-waiting" role="status">
      {LIVE_STRINGS[language].loading}
    </p>
  ) : (
    <p class="live-error" role="alert">
      {answer.error}
    </p>
  )

export const Listing = ({ children }: { readonly children: ComponentChildren }): JSX.Element => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
  <pre class="live-listing" tabIndex={0} lang="en">
    {children}
  </pre>
)

export const FileListing = ({ title, text }: { readonly title: string; readonly text: string }): JSX.Element => (
  <details>
    <summary>{title}</summary>
    <Listing>{text}</Listing>
  </details>
)
