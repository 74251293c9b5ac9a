// The style sheet of the HTML report. The bundle replaces this module with its result. Plain JavaScript, like the bundler that loads it.
import { readFileSync } from 'node:fs'
import { fromRoot } from './targets.js'

/** What the report shares with the pictures of the course. */
export const SHARED_PICTURES = 'lessons/shared'

const FILES = [
  ...['palette', 'object-card', 'chart', 'table', 'drawing/actors', 'drawing/drawing'].map(
    (name) => `${SHARED_PICTURES}/${name}.css`,
  ),
  'cli/check/report/html/page.css',
  `${SHARED_PICTURES}/player/player.css`,
]

/**
 * The course chooses its theme with a script. The report follows the system.
 * `FILES` has the style sheets that others import.
 * @param {readonly string[]} files
 */
const styleSheet = (files) =>
  files
    .map((file) => readFileSync(fromRoot(file), 'utf8'))
    .join('')
    .replace(/^@import .*/gm, '')
    .replace(/:root\[data-theme="light"\] (\{[^}]*\})/g, '@media print, (prefers-color-scheme: light) { :root $1 }')
    .replace(/\/\*.*?\*\//gs, '')
    .replace(/\s+/g, ' ')

export const reportStyles = () => styleSheet(FILES)

/** What the report of risks adds. */
export const risksStyles = () => styleSheet(['cli/risks/report/html/risks.css'])
