/** Checks files in memory, and writes the report in every format. */
import '../../engine/parts/index.ts'
import { reportFiles } from '../../cli/check/report/files.ts'
import { reportText } from '../../cli/check/report/text.ts'
import { DEFAULT_CONFIG } from '../../engine/check/model/applications/config.ts'
import { IN_ORDER } from '../../engine/check/model/executor.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { renderSources } from '../../engine/check/render.ts'
import { checkSources } from '../../engine/check/run.ts'

/** `all` has the six formats, and the results that a shard would record. `old` is the base. */
export async function outputsOf(contents, old, more = {}) {
  const recorded = []
  const executor = {
    *results(batch) {
      for (const item of IN_ORDER.results(batch)) {
        recorded.push(item)
        yield item
      }
    },
  }
  const common = { paths: more.paths ?? ['app'], config: DEFAULT_CONFIG }
  const base = old && {
    ...common,
    info: { type: 'folder', name: 'old' },
    files: memoryFiles(old),
    values: more.values ?? [],
    reportedName: (path) => `old/${path}`,
  }
  const options = {
    ...common,
    base,
    executor,
    isStatic: true,
    seed: 1,
    timeout: 60_000,
    lints: { all: false },
    page: '',
    ...more,
  }
  const report = checkSources(memoryFiles(contents), options)
  const context = { readSource: (file) => contents[file] ?? old?.[file.slice('old/'.length)], page: options.page }
  const files = reportFiles('a.json,a.md,a.sarif,a.xml,a.html').map(({ format }) => format(report, 1, context))
  const text = reportText(report, { ...context, color: false, verbose: true })
  const rendering = () => JSON.stringify(renderSources(memoryFiles(contents), { ...options, base: undefined }, {}))
  return { report, text, rendering, all: [text, JSON.stringify(recorded), ...(await Promise.all(files))].join('\n') }
}
