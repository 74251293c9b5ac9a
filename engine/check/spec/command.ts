/**
 * `kubefold check` at a terminal of the simulation: the same as outside, in clusters of its own, which leave the one behind the terminal as it is.
 * And how an exercise asks whether a check that somebody wrote there is any good.
 *
 * Left out: reports as files, and choosing lints; both are there outside.
 */
import { type Flags, type FlagValues, parseFlags } from '../../kubectl/flags.ts'
import {
  absolutePath,
  atOnce,
  type Command,
  type CommandHost,
  type Finished,
  isFileFailure,
} from '../../shell/command.ts'
import { checkManifests } from '../check-manifests.ts'
import { type Finding, findingText } from '../manifests/finding.ts'
import { readManifests } from '../manifests/manifest.ts'
import { isCheck } from './check-file.ts'
import { type How, runChecksWith, tableText } from './each.ts'
import { inputsFor, type TextFile } from './inputs.ts'
import { summarizeCheck } from './result.ts'
import { runCheck } from './run-check.ts'

export { readCheckFile } from './check-file.ts'
export { unmetFinding } from './grading.ts'

type Place = Pick<CommandHost, 'files' | 'directory'>

const ENDING = /\.(?:ya?ml|json)$/

/** What is told of a file that is not there; thrown inside this file only. */
const missing = (path: string): { readonly noFile: string } => ({ noFile: path })

/** A file, or all manifests in a folder and below it. */
function filesAt(place: Place, path: string): readonly TextFile[] {
  const absolute = absolutePath(place.directory, path)
  const names = place.files.list(absolute)
  if (!isFileFailure(names))
    return [...names]
      .sort()
      .map((name) => `${path.replace(/\/$/, '')}/${name}`)
      .flatMap((inside) =>
        ENDING.test(inside) || !isFileFailure(place.files.list(absolutePath(place.directory, inside)))
          ? filesAt(place, inside)
          : [],
      )
  const text = place.files.read(absolute)
  if (isFileFailure(text)) throw missing(path)
  return [{ path, text }]
}

function found(place: Place, path: string): readonly TextFile[] {
  return place.files.stat(absolutePath(place.directory, path)) ? filesAt(place, path) : []
}

interface Told {
  readonly findings: readonly Finding[]
  readonly says: string
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1)

/** Checks with what stands beside them; a file without any is tried as it is. */
function tryFile(place: Place, file: TextFile, how: How): readonly Told[] {
  const { manifests, findings } = readManifests(file.text, file.path)
  if (findings.length > 0) return [{ findings, says: 'nothing was tried' }]
  const checks = manifests.filter(({ object }) => isCheck(object))
  if (checks.length === 0) return [checkManifests(manifests, how.seed)]
  const beside = (read: typeof filesAt) => (path: string) => read(place, `${folderOf(file.path)}${path}`)
  const luggage = { neighbours: manifests, read: beside(filesAt), find: beside(found) }
  return checks.map((manifest) => {
    const tried = runCheck({ manifest, inputsOf: (check) => inputsFor(check, luggage), ...how })
    return { findings: tried.findings, says: summarizeCheck(tried) }
  })
}

const isError = ({ severity }: Finding): boolean => severity === 'error'

const FLAGS: Flags = {
  each: { kind: 'stringSlice', help: 'Try the checks with each of these files in place of their own manifests.' },
  runs: { kind: 'int', help: 'How many runs of each check, instead of what it says.' },
  seed: { kind: 'int', default: '1', help: 'Another number, another cluster.' },
}

const USAGE = 'usage: kubefold check FILE… [--each FILE-OR-FOLDER] [--runs N] [--seed N]\n'

function check(place: Place, names: readonly string[], flags: FlagValues): Finished {
  const how = { seed: flags.number('seed'), ...(flags.given('runs') && { runs: flags.number('runs') }) }
  const files = names.flatMap((name) => filesAt(place, name))
  if (flags.given('each')) {
    const others = flags.list('each').flatMap((name) => filesAt(place, name))
    const rows = others.map((other) => [other.path, files.flatMap((file) => runChecksWith(file, other, how))] as const)
    return { out: tableText(rows), code: rows.some(([, fates]) => fates.some(({ is }) => is === 'broken')) ? 1 : 0 }
  }
  const told = files.flatMap((file) => tryFile(place, file, how))
  const lines = told.flatMap(({ findings, says }) => [...findings.map(findingText), `${says}.`])
  return { out: `${lines.join('\n')}\n`, code: told.some(({ findings }) => findings.some(isError)) ? 1 : 0 }
}

function run(host: CommandHost): Finished {
  const [, verb, ...words] = host.argv
  const parsed = parseFlags(FLAGS, words)
  if (verb !== 'check' || 'problem' in parsed || parsed.args.length === 0) return { err: USAGE, code: 2 }
  try {
    return check(host, parsed.args, parsed.values)
  } catch (thrown) {
    const { noFile } = thrown as { readonly noFile?: string }
    if (noFile === undefined) throw thrown
    return { err: `kubefold: there is no file or folder "${noFile}"\n`, code: 2 }
  }
}

export const kubefold: Command = atOnce(run)
