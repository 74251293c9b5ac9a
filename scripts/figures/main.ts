/** `node scripts/figures/main.ts`: plays the claims of figures, and shows their author what a reader would see. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import '../../engine/parts/index.ts'
import { figureFileNamed, figureFiles, figureNameOf, lessonOf } from '../../lessons/site/features/figures/catalogue.ts'
import { type Figure, textIn } from '../../lessons/site/features/figures/file/figure.ts'
import { PICTURE_MEASURE_PREFIX } from '../../lessons/site/features/figures/file/measure-names.ts'
import { loadFigure } from '../../lessons/site/features/figures/load.ts'
import { messagesIn } from '../../lessons/site/features/figures/messages.ts'
import { loadPictureData } from '../../lessons/site/features/figures/picture-data.ts'
import { proveFigure } from '../../lessons/site/features/figures/proof.ts'
import { type Frame, TICK_MILLIS } from '../../lessons/site/features/figures/protocol.ts'
import type { Sheet } from './screenshots.ts'

const HELP = `usage: node scripts/figures/main.ts [NAME...] [--trace] [--screenshots DIR]

Checks the claims of the named figures, or of all. lessons/site/features/figures/file/schema.ts describes them.
  --trace            Print each change of the Pods, the actors, the output and the narration.
  --screenshots DIR  Draw some frames of each figure, wide and narrow, to DIR/NAME.png. Needs Chromium, but no build.
`

function describeFrame(figure: Figure, frame: Frame): string {
  const { narration, show } = figure
  const parts = [
    frame.pods.map(({ node, state, status }) => `${node}:${state === 'failing' ? status : state}`).join(' '),
    frame.members.map(({ role }) => role).join(' '),
    Object.entries(frame.measures)
      .flatMap(([name, value]) =>
        name.startsWith(PICTURE_MEASURE_PREFIX) ? `${name.slice(PICTURE_MEASURE_PREFIX.length)}=${value}` : [],
      )
      .join(' '),
    frame.output.split('\n').at(-1),
    messagesIn(figure, [frame]).at(-1),
    show.events && frame.measures.event,
    `"${textIn(narration[frame.narration]?.text ?? '', 'en').slice(0, 40)}"`,
  ]
  return parts.filter(Boolean).join(' | ')
}

function printTrace(figure: Figure, frames: readonly Frame[]): void {
  const descriptions = frames.map((frame) => describeFrame(figure, frame))
  for (const [index, { measures }] of frames.entries()) {
    if (descriptions[index] === descriptions[index - 1] && index < frames.length - 1) continue
    const values = [...figure.counters, ...figure.show.chart].map(({ measure }) => `${measure}=${measures[measure]}`)
    const realSeconds = ((index * TICK_MILLIS) / 1000).toFixed(1)
    console.log(
      `    [${realSeconds}s] ${measures.after}+${measures.elapsed}s ${values.join(' ')} | ${descriptions[index]}`,
    )
  }
}

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { trace: { type: 'boolean' }, screenshots: { type: 'string' }, help: { type: 'boolean' } },
})

const sheets: Sheet[] = []

async function checkFigure(file: string): Promise<readonly string[]> {
  const read = loadFigure(file)
  if (read.figure.show.picture) await loadPictureData(read.figure.show.picture.name)
  const { played, problems } = proveFigure(read, lessonOf(file, 'en'))
  for (const [index, { frames }] of options.trace ? played.entries() : []) {
    console.log(`  ${read.claims[index]!.says}`)
    printTrace(read.figure, frames)
  }
  if (options.screenshots && played.length > 0)
    sheets.push({ path: join(options.screenshots, `${figureNameOf(file)}.png`), figure: read.figure, played })
  return problems
}

const problemsOf = (file: string): Promise<readonly string[]> => checkFigure(file).catch((error) => [String(error)])

if (options.help) console.log(HELP)
else
  for (const file of positionals.length > 0 ? positionals.map(figureFileNamed) : figureFiles()) {
    console.log(figureNameOf(file))
    const problems = await problemsOf(file)
    for (const problem of problems) console.log(`  FAIL ${problem}`)
    if (problems.length > 0) process.exitCode = 1
  }

if (options.screenshots) {
  mkdirSync(options.screenshots, { recursive: true })
  await (await import('./screenshots.ts')).drawSheets(sheets)
}
