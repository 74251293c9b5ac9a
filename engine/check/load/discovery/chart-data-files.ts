/**
 * Tells which files in the folder of a chart its templates read through `.Files`.
 *
 * Left out: conditions, and paths that are computed other than by `printf`.
 */
import { globPattern } from '../../../helm/chart/glob.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { memoize } from '../../../std/cache.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { relative } from '../../model/files/paths.ts'
import { cachedChart } from '../charts/chart-cache.ts'
import type { ChartFiles } from '../charts/chart-files.ts'

/** Undefined if the chart is damaged, which its own check reports. */
export function chartFilesAt(files: FileTree, folder: string): ChartFiles | undefined {
  const read = catchTemplateOrLimitError(() => cachedChart(files, folder))
  return isTemplateError(read) ? undefined : read.files
}

export const templateTextsOf = (chart: ChartFiles): readonly string[] =>
  [...chart].flatMap(([name, { text }]) => (/(^|\/)templates\//.test(name) && !name.endsWith('NOTES.txt') ? text : []))

/** The path in `.Files.Get "files/a.yaml"`, `.Files.Glob "files/*"` or `.Files.Get (printf "files/%s.yaml" .name)`. */
const FILES_ARGUMENT = /\.Files\.\w+[ (]+(?:printf +)?"([^"\n]{1,200})"/g

/** Returns a test of whether the templates may read a file, given its path in the chart. A verb of `printf` matches any text. */
const readTestOf = memoize((chart: ChartFiles): ((name: string) => boolean) => {
  const templates = templateTextsOf(chart).filter((text) => text.includes('.Files'))
  const globs = templates
    .flatMap((text) => [...text.matchAll(FILES_ARGUMENT)].map(([, path]) => path!))
    // A format such as `%s/%s.yaml` would match the values files too.
    .filter((path) => !path.startsWith('%'))
    .flatMap((path) => globPattern(path.replace(/%[sv]/g, '**')) ?? [])
  // The path may also reach `.Files` through a variable or a default value.
  const defaults = templates.length > 0 ? (chart.get('values.yaml')?.text ?? '').replace(/#.*/g, '') : ''
  const words = new Set([...templates, defaults].flatMap((text) => text.match(/[\w./-]+/g) ?? []))
  return (name) => words.has(name) || globs.some((glob) => glob.matches(name))
})

export function isReadByTemplates(files: FileTree, folder: string, path: string): boolean {
  const chart = chartFilesAt(files, folder)
  const name = relative(folder, path)
  return chart?.has(name) === true && readTestOf(chart)(name)
}
