/** A component that the command renders, and that the script of the page (`cli/report-script.ts`) makes interactive. */
import { type ComponentChildren, type FunctionComponent, h } from 'preact'
import { printable } from '../../../process/printable.ts'

/** The props are the only raw HTML of the page. Without a `<`, no text can end their element or begin a comment in it. */
export function island<Props extends object>(
  name: 'run' | 'experiments',
  component: FunctionComponent<Props>,
  props: Props,
): ComponentChildren {
  const json = JSON.stringify(props, (key, value) => {
    // The reports are in English.
    if (key === 'zh-cn') return undefined
    return typeof value === 'string' ? printable(value) : value
  })
  return [
    h('div', { 'data-island': name }, h(component, JSON.parse(json))),
    h('script', { type: 'application/json', dangerouslySetInnerHTML: { __html: json.replaceAll('<', '\\u003c') } }),
  ]
}

/** Whether rendered markup needs the script. Text from the input has no `<` there. */
export const hasIsland = (markup: string): boolean => markup.includes('<div data-island=')
