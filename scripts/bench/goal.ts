/** What a benchmark goal is, and how `--only` selects goals. */

export interface Settings {
  readonly nodes: number
  readonly pods: number
  readonly rounds: number
  readonly charts: readonly string[]
  /** A clone at an earlier commit, with its command built. */
  readonly before: string | undefined
  /** The Exploration file for `fault-points`. */
  readonly exploration?: string | undefined
  /** The Node.js that runs the command in the goals for start-up. */
  readonly node: string
  /** The size of the generated GitOps repository. */
  readonly applications: number
  /** A real repository to measure instead. */
  readonly repository: string | undefined
  /** The change to it, as `FILE|OLD|NEW`. */
  readonly edit: string | undefined
  /** Parts of the paths of the course's pages to measure. By default, all. */
  readonly pages?: readonly string[] | undefined
}

interface Result {
  readonly value: number
  readonly details: string
}

/** `value` is undefined if the measurement was not possible; `details` gives the reason. */
export type Measured = Result | { readonly value: undefined; readonly details: string }

export type OnProgress = (text: string) => void

export interface Goal {
  readonly name: string
  /** Still accepted by `--only`, and a further key of the JSON output. */
  readonly formerName?: string
  readonly title: string
  readonly unit: string
  readonly must: number
  readonly stretch: number
  readonly better: 'lower' | 'higher'
  readonly measure: (settings: Settings, onProgress: OnProgress) => Promise<Measured>
}

export function selectGoals(goals: readonly Goal[], only: string | undefined): readonly Goal[] {
  if (only === undefined) return goals
  const withPrefix = (prefix: string): string[] =>
    goals.map(({ name }) => name).filter((name) => name.startsWith(prefix))
  const groups = new Map([
    ['grade', ['grade', 'grade-jobs']],
    ['repo', withPrefix('repo-')],
    ['cliff', withPrefix('cliff-')],
    ['programs', withPrefix('programs-')],
    ['traffic', withPrefix('traffic-')],
    ['exhaustive', withPrefix('exhaustive-')],
    ['lesson', withPrefix('lesson-')],
    ['page', withPrefix('page-')],
    ['figure', withPrefix('figure-')],
  ])
  const names = only.split(',').flatMap((name) => groups.get(name.trim()) ?? [name])
  const selected = names.map((name) => {
    const wanted = name.trim().toLowerCase()
    const goal = goals.find((one) => one.name === wanted || one.formerName?.toLowerCase() === wanted)
    if (!goal)
      throw new Error(`--only ${name}: unknown goal; valid goals are ${goals.map((one) => one.name).join(', ')}`)
    return goal
  })
  return [...new Set(selected)]
}
