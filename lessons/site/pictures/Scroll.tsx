import type { ComponentChildren } from 'preact'

/** A region for a long or wide table, which can be scrolled with the keyboard. */
export const Scroll = ({ label, children }: { readonly label: string; readonly children: ComponentChildren }) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
  <section class="picture-scroll" tabIndex={0} aria-label={label}>
    {children}
  </section>
)
