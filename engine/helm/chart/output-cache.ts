/**
 * Reuses the output of a template in later renders of a chart, for as long as everything that the template read is the
 * same. A search of a chart's values depends on this for its speed. `engine/check/load/helm/reuse.long.test.ts` compares
 * both modes.
 */
import { type BranchObserver, execute, type TemplateSet } from '../../lang/go-template/execute.ts'
import type { Control, Definition } from '../../lang/go-template/parser.ts'
import { type ReadTrace, replayTrace, traceReads } from '../../lang/go-template/read-trace.ts'
import type { SourceMap } from '../../lang/go-template/source-map.ts'
import type { Value, ValueMap } from '../../lang/go-template/values.ts'
import { type Cache, optimizationsEnabled, sizedCache } from '../../std/cache.ts'
import type { DrawCounter } from '../functions/random.ts'

/** The definitions of each file of one render. They differ when a subchart is enabled or disabled. */
export type ParsedFiles = readonly (readonly Definition[])[]

export interface TemplateOutput {
  readonly text: string
  /** It is empty unless the template set has a recorder. */
  readonly sourceMap: SourceMap
}

interface Output extends TemplateOutput {
  readonly files: ParsedFiles
  readonly trace: ReadTrace
  readonly branches: readonly Parameters<BranchObserver>[]
  readonly steps: number
  /** Random values depend on the number of draws before them. */
  readonly firstDraw: number
  readonly draws: number
}

/**
 * The renders that share a cache must have the same time, seed and `lookup`. Their values, release and capabilities may differ.
 * `onRead` is not called for the clock or the random draws of a reused template.
 */
export interface OutputCache {
  /** By template path, with the most recently used first. */
  readonly outputs: Cache<string, readonly Output[]>
  fileLists: readonly ParsedFiles[]
}

const MAX_VERSIONS = 8

/** In characters. A read, a write or a branch takes about as much memory as 100 of them. */
const GENERATION_SIZE = 48_000_000

const sizeOf = (outputs: readonly Output[]): number =>
  outputs.reduce(
    (sum, { text, trace, branches, sourceMap }) =>
      sum + text.length + 100 * (1 + trace.length + branches.length + sourceMap.length),
    0,
  )

export const newOutputCache = (): OutputCache => ({ outputs: sizedCache(GENERATION_SIZE, sizeOf), fileLists: [] })

const withFirst = <Item>(item: Item, items: readonly Item[]): readonly Item[] =>
  [item, ...items.filter((one) => one !== item)].slice(0, MAX_VERSIONS)

function executeTemplate(set: TemplateSet, path: string, scope: Value): TemplateOutput {
  const text = execute(set, path, scope).replaceAll('<no value>', '')
  return { text, sourceMap: set.recorder?.latest ?? [] }
}

function executeTraced(
  set: TemplateSet,
  path: string,
  scope: ValueMap,
  counter: DrawCounter,
): Omit<Output, 'files' | 'trace'> & { readonly trace: ReadTrace | undefined } {
  const { onBranch, meter } = set
  const firstDraw = counter.draws
  const spent = meter.steps.spent
  const branches = [] as Parameters<BranchObserver>[]
  const bodies = new Set<Control>()
  const others = new Set<Control>()
  set.onBranch = (definition, control, runsBody) => {
    const taken = runsBody ? bodies : others
    if (taken.size === taken.add(control).size) return
    branches.push([definition, control, runsBody])
    onBranch?.(definition, control, runsBody)
  }
  try {
    const { result, trace } = traceReads(scope, (view) => executeTemplate(set, path, view))
    return { ...result, trace, branches, steps: meter.steps.spent - spent, firstDraw, draws: counter.draws - firstDraw }
  } finally {
    set.onBranch = onBranch
  }
}

export type TemplateRunner = (path: string, scope: ValueMap) => TemplateOutput

/** Runs the templates of one render. A reused template is charged the steps that it took, so limits still apply. */
export function templateRunner(
  cache: OutputCache | undefined,
  set: TemplateSet,
  parsed: ParsedFiles,
  counter: DrawCounter,
): TemplateRunner {
  if (!cache || !optimizationsEnabled()) return (path, scope) => executeTemplate(set, path, scope)
  const isSame = (list: ParsedFiles): boolean =>
    list.length === parsed.length && list.every((file, index) => file === parsed[index])
  const files = cache.fileLists.find(isSame) ?? parsed
  cache.fileLists = withFirst(files, cache.fileLists)
  const { steps } = set.meter
  return (path, scope) => {
    const outputs = cache.outputs.get(path) ?? []
    const known = outputs.find(
      (one) =>
        one.files === files &&
        (one.draws === 0 || one.firstDraw === counter.draws) &&
        steps.spent + one.steps <= steps.limit.max &&
        replayTrace(scope, one.trace),
    )
    if (!known) {
      const { trace, ...output } = executeTraced(set, path, scope, counter)
      if (trace) cache.outputs.set(path, withFirst({ ...output, trace, files }, outputs))
      return output
    }
    if (known !== outputs[0]) cache.outputs.set(path, withFirst(known, outputs))
    steps.spent += known.steps
    counter.draws += known.draws
    for (const [definition, control, runsBody] of known.branches) set.onBranch?.(definition, control, runsBody)
    return known
  }
}
