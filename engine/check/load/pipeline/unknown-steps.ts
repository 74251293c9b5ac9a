/**
 * Decides what a program or a CI action that kubefold does not know may have done to the repository, and so which errors of a later
 * deploy command are in doubt.
 *
 * - A program that names a file or a folder may change that. This affects the errors there, and those that may depend on its objects.
 * - A step that evidently rewrites files, such as `kpt fn render` or `tar x`, may change its working directory.
 * - A script that was not read may change any file, which affects all that the command deploys.
 *
 * `programs.ts` follows what passes through the pipe of such a program.
 */
import { isWithin } from '../../../std/paths.ts'
import { baseName } from '../../model/files/paths.ts'
import { isOutsideCheckout, noteChange, noteUnknownStep } from './jobs.ts'
import { absolutePath } from './outputs.ts'
import { type Call, doubtAt, originOf } from './reading.ts'
import { CHECKOUT, expandGlob, resolvePath } from './repository.ts'
import { onlyReadsFiles } from './understood.ts'
import { hasUnknown, unknownNamesIn, withDefaults } from './unknowns.ts'

const PLAIN_NAME = /^[a-z][\w./+-]{0,79}$/i

/** Only the name of the program or action is quoted, because its arguments may be secret. */
const reasonFor = (name: string): string =>
  `an earlier step${PLAIN_NAME.test(name) ? `, which runs ${name},` : ''} is not known to leave the files alone`

export function noteUnreadScript(call: Call, name = baseName(call.words[0] ?? '')): void {
  noteUnknownStep(call, reasonFor(name))
}

/** A YAML file counts even if it does not exist, because the step may write it. */
function pathsNamedBy(call: Call, word: string): readonly string[] {
  const { repository } = call.reading
  const path = absolutePath(call, word)
  const isYaml = /\.ya?ml$/.test(word)
  if (isOutsideCheckout(word)) return []
  if (!isYaml && !hasUnknown(path)) return expandGlob(repository, path)
  const found = resolvePath(repository, originOf(call), word, () => true)
  return found.length === 0 && isYaml && isWithin(path, CHECKOUT) ? [path] : found
}

/** The value of such a flag is not a path, even if a folder has the same name. */
const NAME_FLAG = /^--(?:name|cluster|cluster-name|namespace|profile|project)(?:=|$)/

const withoutNames = (args: readonly string[]): readonly string[] =>
  args.filter((word, at) => !NAME_FLAG.test(word) && args[at - 1]?.replace(NAME_FLAG, '') !== '')

/** A step with such a name or subcommand rewrites files. If it is given none, it finds them in its working directory. */
const REWRITES = /^[\w/-]{0,80}(?:render|replace|subst|tokenize)/i

/** Notes the paths in the arguments of a step, as in `k8s`, `--out=k8s/web.yaml`, `$PWD:/src` and `["k8s/*.yaml"]`. */
export function noteNamedPaths(call: Call, name: string, args: readonly string[]): void {
  const words = withoutNames(args).flatMap((argument) => withDefaults(argument).match(/[^\s=:,;"'()[\]]+/g) ?? [])
  const paths = new Set(words.flatMap((word) => pathsNamedBy(call, word)))
  // The `.` of `minikube image build .` is the context of the build.
  if ([name, ...args.slice(0, 2)].some((word) => /\bbuild/.test(word))) paths.delete(absolutePath(call, '.'))
  const isRewriting = [name, ...args.slice(0, 2)].some((word) => REWRITES.test(word))
  if (isRewriting && paths.size + call.input.length === 0) paths.add(absolutePath(call, '.'))
  for (const path of paths) noteChange(call, path, doubtAt(call, reasonFor(name)))
}

const SCRIPT_FILE = /^(?![\w.]+=).*\.(?:(?:ba|z)?sh|py|[cm]?[jt]s|rb|pl|php|ps1|groovy)$/

/** The commands, without their flags, that need no path to find their script. A missing entry can cause a false error. */
const RUNS_SCRIPT: readonly RegExp[] = [
  /^(?:python[\d.]*|node|ruby|pwsh|powershell|just|task|mage|rake|ansible-playbook|gulp|grunt|mvn|gradle|sbt|ant|tox|patch) /,
  /^(?:npx|bunx|uvx) (?!(?:\S*lint|prettier|tsc|jest|vitest|mocha|playwright|cypress|ruff|mypy|pytest) )/,
  /^(?:npm|yarn|pnpm|bun) (?!$|(?:install|i|ci|add|audit|config|cache|login|publish|test) )/,
  /^(?:deno|go|cargo|dotnet|uv|poetry|pipenv|pdm|hatch|bundle|composer|mise|bazel) (?:run|generate|exec|task) /,
  /^(?:docker|podman)[ -]compose (?:\S+ ){0,4}(?:run|exec) /,
]

function runsScript(call: Call): boolean {
  const [program = '', ...args] = call.words.map(withDefaults)
  // A variable may name a script. An unknown with a number is the output of a program, as in `eval $(minikube docker-env)`.
  if (unknownNamesIn(baseName(program)).some((name) => !/^\d{6}$/.test(name))) return true
  const isInstalled =
    !program.includes('/') || isOutsideCheckout(program) || (program.startsWith('/') && !isWithin(program, CHECKOUT))
  if (!isInstalled || [program, ...args].some((word) => SCRIPT_FILE.test(word))) return true
  if (args.length === 1 && /^(?:-[vV]|--?version|--help)$/.test(args[0]!)) return false
  const command = `${[baseName(program), ...args.filter((word) => !word.startsWith('-'))].join(' ')} `
  return RUNS_SCRIPT.some((pattern) => pattern.test(command))
}

/** Whether an archive is extracted into the working directory. One that is named after a platform or a tool holds a program. */
const extractsHere = ({ words, input }: Call): boolean =>
  /^(?:unzip |tar (?:-?[a-z]{0,5}x|--extract))/.test(words.join(' ')) &&
  input.length === 0 &&
  !words.some((word) => /^(?:-C|-d|--directory)|[lL]inux|amd64|x86_64|^(?:helm|kubectl|kustomize)[._]/.test(word))

/** For a subcommand of kubectl, Helm or kustomize that is not known. */
export function noteArguments(call: Call): void {
  noteNamedPaths(call, baseName(call.words[0] ?? ''), call.words.slice(1))
}

export function noteUnknownProgram(call: Call): void {
  if (onlyReadsFiles(call.words)) return
  if (runsScript(call)) noteUnreadScript(call)
  else if (extractsHere(call)) noteNamedPaths(call, call.words[0]!, ['.'])
  else noteArguments(call)
}
