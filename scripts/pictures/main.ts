/**
 * Renews the pictures of the manual from the course and the command, which it builds first: `node scripts/pictures/main.ts [NAME...]`.
 * With the same Chromium and fonts, a picture changes only if the product does.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import sharp from 'sharp'
import { getOwn } from '../../engine/std/own.ts'
import { PICTURE_FOLDER } from '../../lessons/site/build/manual/files.ts'
import { build } from '../build/main.ts'
import { gradebook } from './gradebook.ts'
import { checkReport, player, risksReport } from './reports.ts'
import { workspace } from './workspace.ts'

/** Each function gets an empty folder to work in, and returns a screenshot. */
const SCREENSHOTS: Readonly<Record<string, (folder: string) => Promise<Buffer>>> = {
  workspace,
  player,
  'check-report': checkReport,
  'risks-report': risksReport,
  gradebook,
}

/** The package contains each picture twice, in docs/ and in the site. */
const MAX_BYTES = 50_000

/** A lower quality has fewer colours in its palette. */
const QUALITIES = [80, 60, 40]

async function compress(name: string, screenshot: Buffer): Promise<Buffer> {
  for (const quality of QUALITIES) {
    const png = await sharp(screenshot)
      .removeAlpha()
      .png({ palette: true, quality, dither: 0, effort: 10, compressionLevel: 9 })
      .toBuffer()
    if (png.length <= MAX_BYTES) return png
  }
  throw new Error(`The picture "${name}" takes more than ${MAX_BYTES} bytes. Show a smaller part of the page.`)
}

async function renew(name: string): Promise<void> {
  const takeScreenshot = getOwn(SCREENSHOTS, name)
  if (!takeScreenshot) throw new Error(`Unknown picture "${name}". Choose from ${Object.keys(SCREENSHOTS).join(', ')}.`)
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-pictures-'))
  try {
    const png = await compress(name, await takeScreenshot(folder))
    const file = `${PICTURE_FOLDER}${name}.png`
    writeFileSync(file, png)
    console.log(`${file}: ${Math.round(png.length / 1000)} kB`)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

await build(['course'], { previews: false })
const names = process.argv.slice(2)
mkdirSync(PICTURE_FOLDER, { recursive: true })
for (const name of names.length > 0 ? names : Object.keys(SCREENSHOTS)) await renew(name)
