/** Shorthands for markup. Preact escapes every string, and neither of them sets raw HTML. */
import { type ComponentChildren, h, type JSX, type VNode } from 'preact'

/** `el('p.note', text)` is `<p class="note">`. Node runs these sources directly, and has no JSX. */
export function el(
  selector: keyof JSX.IntrinsicElements | `${string}.${string}`,
  ...children: ComponentChildren[]
): VNode {
  const [tag, ...classes] = selector.split('.')
  return h(tag!, { class: classes.join(' ') || undefined }, ...children) as VNode
}

/** Messages put commands and YAML in backticks. */
export const prose = (text: string): ComponentChildren =>
  text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 1 ? el('code', part) : part))
