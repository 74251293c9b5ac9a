/**
 * Numbers the branches of a chart's templates, so that `kubefold check --search-values` can report which ones it
 * reached. A control is an `if`, `with` or `range` action, and has two branches: its body and its `else` part.
 */
import { type Chart, isLibrary } from '../../../helm/chart/chart.ts'
import { isTemplateError, recovering } from '../../../lang/go-template/errors.ts'
import { type Control, type Definition, type Node, parseDefinitions } from '../../../lang/go-template/parser.ts'
import { lazy } from '../../../std/cache.ts'
import type { Branch } from '../../model/applications/values-renderer.ts'
import type { Place } from '../../model/findings/finding.ts'
import { type ChartOrigin, fileAt, placeOfArchived } from '../charts/helm-findings.ts'

export interface BranchTable {
  readonly branches: readonly Branch[]
  /** Undefined for a control that is not counted: one in a library chart, or in a string that `tpl` renders. */
  readonly idOf: (definition: Definition, control: Control, runsBody: boolean) => number | undefined
}

type TemplateText = readonly [helmPath: string, text: string]

/**
 * Lists the templates of a chart and its subcharts. Library charts are left out, because a chart uses only a part of
 * them.
 */
const templatesOf = (chart: Chart, path: string): readonly TemplateText[] => [
  ...Object.keys(isLibrary(chart) ? {} : chart.templates)
    .sort()
    .map((name): TemplateText => [`${path}/${name}`, chart.templates[name]!]),
  ...chart.subcharts.flatMap((subchart) => templatesOf(subchart, `${path}/charts/${subchart.metadata.name}`)),
]

const controlsIn = (nodes: readonly Node[]): readonly Control[] =>
  nodes.flatMap((node) => ('body' in node ? [node, ...controlsIn(node.body), ...controlsIn(node.otherwise)] : []))

/** A template that cannot be parsed has no branches. Rendering reports it. */
function offsetsIn([name, text]: TemplateText): readonly number[] {
  const acceptsAnyFunction = (): boolean => true
  const definitions = recovering(() => parseDefinitions({ name, text }, acceptsAnyFunction))
  return isTemplateError(definitions) ? [] : definitions.flatMap(({ nodes }) => controlsIn(nodes)).map(({ at }) => at)
}

function placeOfControl(source: ChartOrigin, chart: Chart, [helmPath, text]: TemplateText, offset: number): Place {
  const file = fileAt(source, chart, helmPath)?.source
  if (!file) return placeOfArchived(source, helmPath)
  const lines = text.slice(0, offset).split('\n')
  return { file, line: lines.length, column: lines.at(-1)!.length + 1 }
}

const lazyBranch = (id: number, place: () => Place): Branch => ({
  id,
  isElse: id % 2 === 1,
  get place(): Place {
    return place()
  },
})

/** Each control has two branches: its body, and then its `else` part. Templates with the same text, as under two aliases, share theirs. */
export function branchTableOf(source: ChartOrigin, chart: Chart): BranchTable {
  const branches: Branch[] = []
  const idsByText = new Map<string, Map<number, number>>()
  for (const template of templatesOf(chart, chart.metadata.name)) {
    if (idsByText.has(template[1])) continue
    const ids = new Map<number, number>()
    idsByText.set(template[1], ids)
    for (const offset of offsetsIn(template)) {
      const place = lazy(() => placeOfControl(source, chart, template, offset))
      ids.set(offset, branches.length)
      branches.push(lazyBranch(branches.length, place), lazyBranch(branches.length + 1, place))
    }
  }
  const branchId: BranchTable['idOf'] = (definition, { at }, runsBody) => {
    const id = idsByText.get(definition.source.text)?.get(at)
    return id === undefined || runsBody ? id : id + 1
  }
  return { branches, idOf: branchId }
}
