/** What the panels of a stage's page get at build time. */
import { referenceFiles, stageBefore, stageOfPage } from '#exercises/project/stages.ts'
import { languageOf, plainId } from '../../platform/paths.ts'

const FILES = import.meta.glob<string>('../../../../exercises/project/reference/*/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
})

const SOURCES = Object.fromEntries(Object.entries(FILES).map(([path, text]) => [path.split('/reference/')[1]!, text]))

export function stagePageProps({ id, locale }: { readonly id: string; readonly locale: string | undefined }) {
  const stage = stageOfPage(plainId(id))
  if (!stage) throw new Error(`The page ${id} is not a stage: add it to PROJECT_STAGES in exercises/project/stages.ts`)
  return {
    stage,
    language: languageOf(locale),
    reference: referenceFiles(SOURCES, stageBefore(stage)),
    solution: referenceFiles(SOURCES, stage),
  }
}
