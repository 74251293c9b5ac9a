/**
 * A Dockerfile, read: stages that each begin with FROM, and the steps in them.
 *
 * Upstream: github.com/containers/buildah, github.com/openshift/imagebuilder (texts of 1.43)
 * Left out: heredocs, mounts of RUN.
 */

export interface Step {
  /** In capitals: `COPY`. */
  readonly keyword: string
  /** `--from=build` → `{ from: 'build' }` */
  readonly flags: Readonly<Record<string, string>>
  /** What follows keyword and flags, as it stands there. */
  readonly rest: string
  /** As it is told while it is done. */
  readonly text: string
}

export interface Stage {
  /** What is built on: the name of an image, or of a stage before. */
  readonly base: string
  readonly name: string
  readonly steps: readonly Step[]
}

export type Variables = ReadonlyMap<string, string>

/** `$NAME`, `${NAME}`, `${NAME:-otherwise}`, `${NAME:+instead}`. */
export const expanded = (text: string, variables: Variables): string =>
  text.replace(/\\\$|\$(\w+)|\$\{(\w+)(?::([-+])([^}]*))?\}/g, (whole, plain, braced, sign, other = '') => {
    if (whole === '\\$') return '$'
    const value = variables.get(plain ?? braced) ?? ''
    if (sign === '+') return value && other
    return sign === '-' ? value || other : value
  })

/** Words, with quotes taken away; what stands in quotes is one word. */
export const wordsOf = (text: string): readonly string[] =>
  [...text.matchAll(/(?:"(?:\\.|[^"])*"|'[^']*'|[^\s"'])+/g)].map(([word]) =>
    word.replace(/"((?:\\.|[^"])*)"|'([^']*)'/g, (_, double, single) => double ?? single),
  )

/** `["a", "b"]`, or undefined where it is no such list. */
export function listOf(text: string): readonly string[] | undefined {
  if (!/^\s*\[.*\]\s*$/s.test(text)) return undefined
  try {
    return JSON.parse(text) as readonly string[]
  } catch {
    return undefined
  }
}

/** Lines that end with a backslash go on; remarks and empty lines are nobody's. */
function joinedLines(text: string): readonly string[] {
  const lines = text.split('\n').filter((line) => !/^\s*#/.test(line))
  const joined: string[] = []
  let open = ''
  for (const line of lines) {
    const whole = open + line
    const goesOn = whole.endsWith('\\')
    open = goesOn ? whole.slice(0, -1) : ''
    if (!goesOn && whole.trim() !== '') joined.push(whole.trim())
  }
  return joined
}

function stepOf(line: string): Step {
  const [, keyword = '', after = ''] = /^(\S+)\s*(.*)$/s.exec(line)!
  const flags: Record<string, string> = {}
  let rest = after
  for (let flag = /^--([\w-]+)(?:=(\S+))?\s+/.exec(rest); flag; flag = /^--([\w-]+)(?:=(\S+))?\s+/.exec(rest)) {
    flags[flag[1]!] = flag[2] ?? 'true'
    rest = rest.slice(flag[0].length)
  }
  return { keyword: keyword.toUpperCase(), flags, rest, text: `${keyword.toUpperCase()} ${after}` }
}

/** `values`: of `--build-arg`. A text is what is wrong. */
export function readDockerfile(text: string, values: Variables): readonly Stage[] | string {
  const stages: (Stage & { steps: Step[] })[] = []
  const outside = new Map<string, string>()
  for (const step of joinedLines(text).map(stepOf)) {
    if (step.keyword === 'FROM') {
      const rest = expanded(step.rest, outside)
      const [base = '', , name = String(stages.length)] = wordsOf(rest)
      stages.push({ base, name, steps: [{ ...step, text: `FROM ${rest}` }] })
    } else if (stages.length > 0) stages.at(-1)!.steps.push(step)
    else if (step.keyword === 'ARG') {
      const [name = '', value = ''] = step.rest.split('=')
      outside.set(name, values.get(name) ?? value.replace(/^"(.*)"$/, '$1'))
    } else return 'reading multiple stages: stage 1 requires a FROM instruction ("")'
  }
  return stages.length > 0 ? stages : 'reading multiple stages: no FROM statement found'
}
