/** A phone's reader learns where the customer's window is. */
import { markdownToHtml } from 'satteri'
import { expect, test } from 'vitest'
import { shopWindowMention } from './shop-window.ts'

test.each([
  ["Watch the customer's window.\n\nThe customer's window has closed.", ["customer's window"]],
  ['- A small window has appeared.', ['small window']],
  ['请留意顾客的窗口。', ['顾客的窗口']],
  ["```\nthe customer's window\n```", []],
])('%j marks %j', async (markdown, mentions) => {
  const { html } = await markdownToHtml(markdown, { hastPlugins: [shopWindowMention] })
  expect([...html.matchAll(/"shop-mention">([^<]*)/g)].map(([, mention]) => mention)).toEqual(mentions)
  expect(html.replace(/<\/?span[^>]*>/g, '')).toBe((await markdownToHtml(markdown)).html)
})
