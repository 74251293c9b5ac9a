/** Inline code keeps the dashes of a flag with its name. */
import { markdownToHtml } from 'satteri'
import { expect, test } from 'vitest'
import { unbrokenFlags } from './flags.ts'

test.each([
  ['`-o yaml`', ['-o']],
  ['`kubectl get pods -A --field-selector a=b`', ['-A', '--field']],
  ['`kube-proxy -- sh -`', []],
  ['Prose with -o in it.', []],
  ['```\nls -l\n```', []],
])('%j keeps %j whole', async (markdown, flags) => {
  const { html } = await markdownToHtml(markdown, { hastPlugins: [unbrokenFlags] })
  expect([...html.matchAll(/"flag-start">([^<]*)/g)].map(([, flag]) => flag)).toEqual(flags)
  expect(html.replace(/<\/?span[^>]*>/g, '')).toBe((await markdownToHtml(markdown)).html)
})
