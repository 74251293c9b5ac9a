/** The examples of rules and lints that kubectl or Helm can install, and what `why` says about each. */
import { globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { namedCauseOf } from '../../engine/check/findings/cluster/diagnosed.ts'
import { applyFixes, parseExample } from '../../engine/check/rules/examples/parse.ts'
import type { World } from '../../engine/cluster/world.ts'
import { diagnose } from '../../engine/diagnosis/diagnose.ts'
import { type Chain, rootOf } from '../../engine/diagnosis/model/chain.ts'
import { observationsAfter } from '../../engine/diagnosis/observations/observations.ts'
import { cluster } from '../../engine/index.ts'
import { readExample } from '../../scripts/build/rule-examples.js'
import { causesOfWhy } from './commands.ts'

type Files = Readonly<Record<string, string>>

export interface Example {
  /** That of the rule or the lint. */
  readonly name: string
  readonly failing: Files
  readonly fixed: Files
  /** The words after `kubefold check`. The first is the path. */
  readonly args: readonly string[]
}

const pathsOf = (pattern: string) => globSync(join(import.meta.dirname, '../../engine/check', pattern)).sort()

/** Neither kubectl nor Helm has an equivalent of a base, a Config, a Check or most flags, and they do not follow Flux or Argo CD. */
function canBeInstalled(files: Files, args: readonly string[]): boolean {
  const needsOtherTool = Object.entries(files).some(
    ([path, text]) => /^(kubefold|helmfile)\.yaml$|^\.\./.test(path) || /kubefold\/v1|fluxcd\.|argoproj\.io/.test(text),
  )
  return args.length === 1 && !needsOtherTool
}

const OF_RULES = pathsOf('findings/**/*.example.yaml').flatMap((path) => {
  const { failing, fixed } = parseExample(readExample(path))
  if (!failing || !canBeInstalled(failing.files, failing.args)) return []
  return { name: basename(path, '.example.yaml'), failing: failing.files, fixed: fixed.files, args: failing.args }
})

const OF_LINTS = pathsOf('rules/lints/examples/*.yaml')
  .flatMap((path) => readFileSync(path, 'utf8').split(/^### /m).slice(1))
  .map((section) => /^(.*?)\n(.*)/s.exec(section))
  .map(([, name, text]) => ({
    name,
    failing: { 'example.yaml': text },
    fixed: { 'example.yaml': applyFixes(text) },
    args: ['.', '--lint', name],
  }))

export const EXAMPLES: readonly Example[] = [...OF_RULES, ...OF_LINTS]

const EMPTY = cluster({
  nodes: 2,
  addOns: ['kube-network-policies', 'local-path-storage', 'gateway-api'],
  unknownImages: 'stand-in',
})

function installCommand(files: Files, path: string): string {
  if (`${path}/Chart.yaml` in files) return `helm install ${path} ${path}`
  return 'kustomization.yaml' in files ? 'kubectl apply -k .' : `kubectl apply -f ${path}`
}

/** Something that is written wrongly, but that need not make a Pod or a request fail. It has a line or an object. */
export interface Mistake {
  readonly type: string
  readonly line?: number
  /** Its title, such as `Pod default/web`. */
  readonly object?: string
}

function mistakeOf(chain: Chain): Mistake {
  const root = rootOf(chain)
  const { type, object } = namedCauseOf(root)
  return root.cause.type === 'manifest-mistake' ? { type, line: root.cause.line } : { type, object }
}

/** What `why` says about the text of a manifest, about a refusal of the API server, and about objects that have not failed. */
function mistakesOf(world: World, files: Files, errors: string): readonly Mistake[] {
  const refusals = errors.split('\n').filter((line) => line.includes(' is invalid: '))
  const chains = [
    ...diagnose(world, { type: 'manifest', text: files['example.yaml'] ?? '' }),
    ...refusals.flatMap((message) => diagnose(world, { type: 'refusal', message, namespace: 'default' })),
    ...observationsAfter(world, undefined, 'default'),
  ]
  return chains.map(mistakeOf).filter(({ type, line, object }) => !type.startsWith('gap-') && (line || object))
}

/** Installs the files in a new cluster. If some objects are refused, the others still run. */
export function askWhy(
  files: Files,
  path: string,
): { causes: readonly string[]; mistakes: readonly Mistake[]; world: World } {
  const installed = EMPTY.fork()
  for (const [name, text] of Object.entries(files))
    installed.run(`mkdir -p $(dirname ${name}); cat > ${name} <<'END'\n${text}\nEND`)
  const { err } = installed.run(installCommand(files, path))
  // After a command that failed, `why` would explain that command, and not the cluster.
  installed.run('true')
  // Only a Pod needs time to fail.
  installed.advance(Object.values(files).some((text) => text.includes('containers:')) ? '70s' : '10s')
  const world = installed.world()
  return { causes: causesOfWhy(world), mistakes: mistakesOf(world, files, err), world }
}
