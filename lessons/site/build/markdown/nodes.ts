/** Builds the HTML nodes that Markdown plugins insert. */
import type { HastNode } from 'satteri'

export type Element = Extract<HastNode, { type: 'element' }>
export type Text = Extract<HastNode, { type: 'text' }>

export const element = (
  tagName: string,
  properties: Element['properties'],
  children: Element['children'] = [],
): Element => ({
  type: 'element',
  tagName,
  properties,
  children,
})

export const text = (value: string): Text => ({ type: 'text', value })
