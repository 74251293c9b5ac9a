/** The frame of an HTML report. Its content security policy allows only its own style sheet and script, so it can load nothing. */
import { createHash } from 'node:crypto'
import { renderToString } from 'preact-render-to-string'
import { el } from '#shared/markup.ts'

const hashSource = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`

/** `script` may be empty. */
export function htmlDocument(title: string, markup: string, styles: string, script: string): string {
  const scriptPolicy = script && ` script-src ${hashSource(script)};`
  const policy = `default-src 'none'; style-src ${hashSource(styles)};${scriptPolicy} base-uri 'none'; form-action 'none'`
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="referrer" content="no-referrer">
<meta name="viewport" content="width=device-width, initial-scale=1">
${renderToString(el('title', title))}
<style>${styles}</style>
</head>
<body class="picture">${markup}${script && `<script>${script}</script>`}</body>
</html>
`
}
