/** Reads and starts the figure of a `<kube-fold>` element. Throws an error that names the file or attribute. */
import { config } from 'zod'
import type { Figure } from '../../features/figures/file/figure.ts'
import type { WorkerReply } from '../../features/figures/protocol.ts'
import { connectFigure } from '../../features/figures/view/connection.ts'
import type { StillFigure } from '../../features/figures/view/LiveFigure.tsx'
import { pathTo } from '../../platform/paths.ts'
import { type ReadFile, readText, valid } from './load.ts'
import { type EmbedSettings, isFigureName } from './protocol.ts'

async function readCourseFigure(name: string): Promise<string> {
  const folder = new URL(pathTo('en', 'figures'), location.href)
  const response = await fetch(`${folder}${name}.yaml`)
  if (response.ok) return response.text()
  throw new Error(
    `<kube-fold>: the course has no figure "${name}". Use a name from ${folder}index.json, or the URL of a file.`,
  )
}

const firstReply = (figure: Figure): Promise<WorkerReply> => new Promise((resolve) => connectFigure(figure, resolve))

export async function loadEmbeddedFigure(settings: EmbedSettings, read: ReadFile): Promise<StillFigure> {
  const { figure: source = '', exercise, preset, manifests } = settings
  if (exercise !== undefined || preset !== undefined || manifests.length > 0)
    throw new Error(
      '<kube-fold> has "figure", whose file defines the cluster. Remove "exercise", "preset" and the manifests.',
    )
  const text = await (isFigureName(source) ? readCourseFigure(source) : readText(read, source))
  // The site's security policy forbids the code that zod would generate when the schema is defined.
  config({ jitless: true })
  const { readFigure } = await import('../../features/figures/file/read.ts')
  const { figure } = valid(source, readFigure(text))
  const reply = await firstReply(figure)
  if ('frame' in reply) return { figure, still: reply.frame }
  throw new Error(`${source}: ${'error' in reply ? reply.error : 'the figure did not start.'}`)
}
