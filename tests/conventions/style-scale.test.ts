/** Font sizes, gaps and corners come from the scale in `palette.css`, in all styles of the site and the reports. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const ROOT = join(import.meta.dirname, '../..')

const STYLE_BLOCK = /<style[^>]*>([^<]*)<\/style>/g

/** The CSS of a file without its comments. */
function stylesOf(file: string): string {
  const text = readFileSync(join(ROOT, file), 'utf8')
  const styles = file.endsWith('.css') ? text : [...text.matchAll(STYLE_BLOCK)].map(([, block]) => block).join('\n')
  return styles.replace(/\/\*.*?\*\//gs, '')
}

const SHEETS = ['lessons', 'cli']
  .flatMap((folder) => readdirSync(join(ROOT, folder), { recursive: true }).map((file) => join(folder, String(file))))
  .filter((file) => /\.(css|astro)$/.test(file))
  .map((file) => ({ file, styles: stylesOf(file) }))

/** It includes custom properties that pass such a value on, as `--gap` does. */
const SCALED_DECLARATION = /(?<![\w-])(font|font-size|[\w-]*gap|[\w-]*radius)\s*:([^;{}]+)(?=[;}])/g

/** A hairline of 1px is no step of the scale, and neither is a share of the container or the screen. */
const RAW_LENGTH = /(?<![\w.-])(?!1px)[\d.]+(px|r?em|pt|ch|ex|r?lh)\b/

const RELATIVE_FONT_SIZE = /\d%|(?<!--[\w-]*)\b(small|medium|large)(e?r)?\b/

function rawDeclarations(styles: string): readonly string[] {
  return [...styles.matchAll(SCALED_DECLARATION)].flatMap(([, property = '', value = '']) => {
    // The shorthand may have a line height after a slash.
    const size = property === 'font' ? value.replace(/\/\s*[\d.]+\w*/, '') : value
    const isRaw = RAW_LENGTH.test(size) || (property.startsWith('font') && RELATIVE_FONT_SIZE.test(size))
    return isRaw ? [`${property}: ${value.trim()}`] : []
  })
}

test.each([
  'font-size: 0.8rem',
  'font-size: 90%',
  'font-size: smaller',
  'font-size: clamp(var(--text-12), 2vw, 2rem)',
  'font: 700 11px / 1.5 var(--mono)',
  'gap: var(--space-4) 5px',
  'column-gap: .5em',
  '--gap: 21px',
  'border-top-left-radius: 3px',
])('%s is a raw value', (declaration) => {
  expect(rawDeclarations(`a { ${declaration} }`)).toEqual([declaration])
})

test('no style has a raw font size, gap or radius, instead of a --text-, --space- or --radius- of palette.css', () => {
  expect(SHEETS.flatMap(({ file, styles }) => rawDeclarations(styles).map((raw) => `${file}: ${raw}`))).toEqual([])
})

test('styles use only the steps that palette.css defines, and use all of them', () => {
  const palette = SHEETS.find(({ file }) => file.endsWith('palette.css'))!
  const step = String.raw`--(?:text-(?:\d+|smaller)|space-\w+|radius-\w+)`
  const defined = palette.styles.match(new RegExp(`${step}(?=:)`, 'g'))
  const used = SHEETS.flatMap(({ styles }) => styles.match(new RegExp(`${step}(?=[,)])`, 'g')) ?? [])
  expect(new Set(used)).toEqual(new Set(defined))
})
