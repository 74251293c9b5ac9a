/**
 * The entry point of the static analysis with which `kubefold check` finds the values that a Helm chart's templates read, without rendering
 * them. A scope is the chart or one of its subcharts.
 */
import { type Chart, isLibrary } from '../../../helm/chart/chart.ts'
import { missingDependencies } from '../../../helm/chart/dependencies.ts'
import { inParsingOrder, isPartial } from '../../../helm/chart/render.ts'
import { isTemplateError, recovering } from '../../../lang/go-template/errors.ts'
import { addDefinitions } from '../../../lang/go-template/execute.ts'
import type { Definition } from '../../../lang/go-template/parser.ts'
import { newBudget } from '../../../std/budget.ts'
import { memoize } from '../../../std/cache.ts'
import { parseTemplate, runTemplate } from './interpret.ts'
import { ANALYSIS_STEPS, type Analysis, recordIndirectUse, recordOutput } from './recorder.ts'
import { type ChartScope, collectScopes } from './scopes.ts'
import { type SymbolicValue, type UndefinedName, union } from './term.ts'
import { undefinedNamesOf } from './undefined-names.ts'
import type { BranchEntry, ValueUse } from './use.ts'

export interface ChartAnalysis {
  readonly uses: readonly ValueUse[]
  /** The ways to reach the body or the `else` of each `if`, `with` and `range`. */
  readonly branches: readonly BranchEntry[]
  readonly scopes: readonly Omit<ChartScope, 'rootContext'>[]
  /** False if a template is invalid or a limit was reached. Then other values may be read as well. */
  readonly isComplete: boolean
  /** The fields and named templates that cannot exist. Empty unless the analysis is complete. */
  readonly undefinedNames: readonly UndefinedName[]
  /** Whether a dependency is missing, which may define templates and read values. */
  readonly lacksTemplates: boolean
  readonly templateNames: readonly string[]
  /** The string constants of the templates that hold an action, which `tpl` may run. */
  readonly templatesInStringLiterals: readonly string[]
  /** Whether `tpl` may run a text with another dot than `$`, in which it reaches values without the word `Values`. */
  readonly hasOtherTplScope: boolean
  /** The uses in texts that the chart may pass to `tpl`, such as its values. Undefined if a limit was reached. */
  readonly usesInTexts: (texts: readonly string[]) => readonly ValueUse[] | undefined
}

/** Returns whether all templates are valid. */
function runTemplates(analysis: Analysis, scopes: readonly ChartScope[]): boolean {
  const templates = new Map<
    string,
    { readonly scope: ChartScope; readonly parsed: readonly Definition[] | undefined }
  >()
  for (const scope of scopes)
    for (const [name, text] of Object.entries(scope.chart.templates)) {
      const path = `${scope.folder}/${name}`
      if (!isLibrary(scope.chart) || isPartial(name))
        templates.set(path, { scope, parsed: parseTemplate(analysis, { name: path, text }) })
    }
  const paths = inParsingOrder(templates.keys())
  for (const path of paths) addDefinitions(analysis, templates.get(path)!.parsed ?? [])
  for (const path of paths.filter((name) => !isPartial(name))) {
    const { scope, parsed } = templates.get(path)!
    Object.assign(analysis, { renderedTemplate: path, guards: scope.guards })
    // NOTES.txt reads values, but writes them to no manifest.
    const record = path.endsWith('NOTES.txt') ? recordIndirectUse : recordOutput
    if (parsed) record(analysis, runTemplate(analysis, parsed[0]!, scope.rootContext).alternatives)
  }
  return [...templates.values()].every(({ parsed }) => parsed)
}

const newAnalysis = (definitions: Analysis['definitions']): Analysis => ({
  steps: newBudget(ANALYSIS_STEPS),
  definitions,
  uses: new Map(),
  branches: new Map(),
  mutations: [],
  tplScopes: [],
  templatesInStringLiterals: new Set(),
  calls: [],
  fieldAccesses: new Map(),
  undefinedNames: [],
  changedValues: new Set(),
  lacksTemplates: false,
  guards: [],
  renderedTemplate: '',
  site: { source: { name: '', text: '' }, at: 0 },
  depth: 0,
})

function usesInTexts(
  definitions: Analysis['definitions'],
  scopes: readonly SymbolicValue[],
  texts: readonly string[],
): readonly ValueUse[] {
  const analysis = newAnalysis(new Map(definitions))
  const dot = union([...new Set(scopes)])
  const parsed = texts.map((text) => parseTemplate(analysis, { name: 'tpl', text }) ?? [])
  // The first definition is the text itself, and the others are its `define` blocks.
  for (const ofText of parsed) addDefinitions(analysis, ofText.slice(1))
  for (const [definition] of parsed)
    if (definition) recordIndirectUse(analysis, runTemplate(analysis, definition, dot).alternatives)
  return [...analysis.uses.values()].flat()
}

/** It keeps only the named templates, and not the analysis with the syntax trees of all others. */
const textAnalyzer =
  (definitions: Analysis['definitions'], scopes: readonly SymbolicValue[]): ChartAnalysis['usesInTexts'] =>
  (texts) => {
    const uses = recovering(() => usesInTexts(definitions, scopes, texts))
    return isTemplateError(uses) ? undefined : uses
  }

const findsNoUses: ChartAnalysis['usesInTexts'] = () => []

/** An empty chart, whose only file is Chart.yaml, stands in for a dependency that has not been fetched. */
const isMissingOrHasMissing = (chart: Chart): boolean =>
  Object.keys(chart.raw).length <= 1 || missingDependencies(chart).length > 0

export const analyzeChart: (chart: Chart) => ChartAnalysis = memoize((chart: Chart): ChartAnalysis => {
  const analysis = newAnalysis(new Map())
  const scopes: ChartScope[] = []
  // `recovering` returns an error instead of throwing it, as when a limit is reached. The uses that were found by then are kept.
  const isValid = recovering(() => {
    collectScopes(analysis, chart, scopes)
    analysis.lacksTemplates = scopes.some((scope) => isMissingOrHasMissing(scope.chart))
    return runTemplates(analysis, scopes)
  })
  return {
    uses: [...analysis.uses.values()].flat(),
    branches: [...analysis.branches.values()].flat(),
    scopes,
    isComplete: isValid === true,
    undefinedNames: isValid === true ? undefinedNamesOf(analysis) : [],
    lacksTemplates: analysis.lacksTemplates,
    templateNames: [...analysis.definitions.keys()],
    templatesInStringLiterals: [...analysis.templatesInStringLiterals],
    hasOtherTplScope: analysis.tplScopes.some(({ alternatives }) =>
      alternatives.some(
        (scope) => scope.type === 'reference' || (scope.type === 'map' && !scope.table.fields.has('Values')),
      ),
    ),
    usesInTexts: analysis.tplScopes.length > 0 ? textAnalyzer(analysis.definitions, analysis.tplScopes) : findsNoUses,
  }
})

/** Each place where the chart or one of its subcharts reads a value, whatever the values are. */
export const valueUsesOf = (chart: Chart): readonly ValueUse[] => analyzeChart(chart).uses
