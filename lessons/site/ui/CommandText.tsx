/** A command that wraps between its words. A browser would also break a line at the hyphens of a flag or a name. */
import type { JSX } from 'preact'

const KEEP_TOGETHER = { display: 'inline-block', maxWidth: '100%' }

export const CommandText = ({ text }: { readonly text: string }): JSX.Element => (
  <>
    {text.split(/(\s+)/).map((part, index) =>
      part.includes('-') ? (
        <span key={index} style={KEEP_TOGETHER}>
          {part}
        </span>
      ) : (
        part
      ),
    )}
  </>
)
