/** The lint for a path in a command or a variable at which the container's mounts put no file. */

import { wordsOfName } from '../../../../links/values/setting-names.ts'
import { shellCallOf, simpleCommandsOf } from '../../../../links/values/shell.ts'
import { absolutePath } from '../../../../shell/command.ts'
import { closestName } from '../../../../std/did-you-mean.ts'
import { isWithin } from '../../../../std/paths.ts'
import type { ReceivedCommand } from '../../../deploy/container/commands.ts'
import { mountAt, type ReceivedMount } from '../../../deploy/container/mounts.ts'
import type { ReceivedContainer } from '../../../deploy/container/received-container.ts'
import { unseen } from '../../../findings/doubts.ts'
import { joinNames, quote } from '../../../findings/wording.ts'
import { baseName } from '../../../model/files/paths.ts'
import type { Lints } from '../input/lint.ts'
import {
  allTextsOf,
  type ContainerProblem,
  checkContainers,
  type Detector,
  hasStartError,
  receiversOf,
  type Setting,
  variableSettingsOf,
  wordSettingsOf,
} from './container-check.ts'

interface NamedPath extends Setting {
  readonly path: string
  /** The container runtime executes it. */
  readonly isProgram?: boolean
}

/** A path that is all of a word, or follows `=`, `@`, a comma or `file:`, as in `--config=/etc/a.yaml` and `-Dlog.config=file:/etc/b.xml`. */
const ABSOLUTE_PATH = /(?:^|[=,@]|(?<!optional:)\bfile:(?:\/\/)?)(\/[\w.-][\w./-]*)(?=$|,)/g

const FILE_EXTENSION =
  /\.(?:ya?ml|json|toml|ini|conf|cfg|cnf|config|properties|xml|hcl|env|sh|py|js|rb|lua|sql|pem|crt|cert?|key|jks|p12|pub|txt|alloy)$/

/** The words of a flag or a variable whose path the program writes, does without, or uses elsewhere than in its own file system. */
const NOT_AN_INPUT =
  /\b(?:out|output|dest|destination|target|write|log ?(?:file|path)|pid|lock|sock|socket|cache|te?mp|envsubst|optional|ignore|exclude|prefix|url|uri|endpoint|route|host|remote|mount)\b/

const FILE_SETTING = /(?:file|config|conf|cert|certificate|key|credentials|store)(?: path)?$/

function pathsIn(word: string, workingDir: string | undefined): readonly string[] {
  const relative = /(?:^|=)(\.\/[\w./-]+)$/.exec(word)?.[1]
  if (relative && workingDir) return [absolutePath(workingDir, relative)]
  return [...word.matchAll(ABSOLUTE_PATH)].map(([, path]) => absolutePath('/', path!))
}

/** A script with one of these may test for a file, do without it, or only mention its path. */
const HAS_CONDITIONS = /\b(?:if|test|while|until|case|cd|ssh|kubectl|chroot|nsenter)\s|\[\s|\|\||<</

/** A comment, or a program whose arguments need not exist. */
const WRITES_OR_PRINTS = /^(?:#|(?:\S*\/)?(?:echo|printf|mv|ln|rm|mkdir|touch|tee|export)$)/

/** Each word of a script, with the word before it as its name. */
function wordsOfScript(script: string): readonly (readonly [name: string, word: string])[] {
  if (HAS_CONDITIONS.test(script)) return []
  return simpleCommandsOf(script).flatMap((words) => {
    const [program = ''] = words
    if (WRITES_OR_PRINTS.test(program)) return []
    const read = /\bcp$/.test(program) ? words.slice(0, -1) : words
    return read.flatMap((word, index) => {
      const before = words[index - 1] ?? ''
      const flag = /^-[\w.-]+(?==)/.exec(word)?.[0] ?? (before.startsWith('-') ? before : '')
      return /^(?:\d?>+|-o)$/.test(before) ? [] : [[flag, word.replace(/^["']|["']$/g, '')] as const]
    })
  })
}

function pathsOfCommand(received: ReceivedContainer, command: ReceivedCommand): readonly NamedPath[] {
  const shell = shellCallOf(command)
  const { workingDir } = received.container
  return wordSettingsOf(received, command).flatMap((setting, index) => {
    const { text, textWithoutSecrets } = setting.value
    const isProgram = index === 0 && !command.followsEntrypoint
    const isScript = shell?.hasScript === true && shell.operand === setting.value
    const words = isScript ? wordsOfScript(text) : [[setting.name, text] as const]
    return words
      .filter(([, word]) => textWithoutSecrets.includes(word))
      .flatMap(([name, word]) => pathsIn(word, workingDir).map((path) => ({ ...setting, name, path, isProgram })))
  })
}

/** A variable may hold several options, as JAVA_OPTS does. */
const pathsOfVariable = (setting: Setting): readonly NamedPath[] =>
  setting.value.text === setting.value.textWithoutSecrets && !setting.value.text.includes('\n')
    ? setting.value.text
        .split(' ')
        .filter((word, _, words) => words.length === 1 || word.startsWith('-'))
        .flatMap((word) => pathsIn(word, undefined).map((path) => ({ ...setting, path })))
    : []

const relativeNames = ({ path, files }: ReceivedMount): readonly string[] =>
  files.map((file) => file.path.slice(path.length + 1))

/** A mount of a single file, by its subPath. */
const isFileMount = ({ path, files }: ReceivedMount): boolean => files.some((file) => file.path === path)

function lackingFileProblem(named: NamedPath, mount: ReceivedMount): Omit<ContainerProblem, 'at'> | undefined {
  const { name: volume, subPath } = mount.mount
  const statement = `${named.subject} names ${named.path}, but volume "${volume}"`
  if (isFileMount(mount))
    return {
      message: `${statement} is mounted with subPath "${subPath}", which makes ${mount.path} a file`,
      fix: `Set the mountPath to ${named.path}.`,
    }
  const names = relativeNames(mount)
  const similar = closestName(named.path.slice(mount.path.length + 1), names)
  const isFile =
    named.isProgram === true || FILE_EXTENSION.test(named.path) || FILE_SETTING.test(wordsOfName(named.name))
  // Programs often do without a directory, such as that of Prometheus's consoles.
  if (!isFile && !similar) return undefined
  const meant = names.length === 1 ? names[0] : similar
  return {
    message: `${statement} at ${mount.path} has only ${joinNames(names.map(quote))}`,
    ...(meant && { fix: `Name ${mount.path}/${meant}, or give the volume a file with the expected name.` }),
    doubt: !isFile && unseen('the path may be a directory that the program does without'),
  }
}

/** The path is in no mount, and a mount that nothing refers to has a file of that name. */
function misplacedFileProblem(named: NamedPath, received: ReceivedContainer): Omit<ContainerProblem, 'at'> | undefined {
  const name = baseName(named.path)
  const isSameName = ({ path }: { readonly path: string }): boolean => baseName(path) === name
  const mount = FILE_EXTENSION.test(name) ? received.mounts.find(({ files }) => files.some(isSameName)) : undefined
  if (!mount || mount.path.startsWith('/var/run/secrets/')) return undefined
  // An entrypoint may write a file there, with the mounted one as its template.
  if (isWithin(named.path, '/tmp')) return undefined
  const isMentioned = allTextsOf(received).some((text) => text.replaceAll(named.path, '').includes(mount.path))
  if (isMentioned) return undefined
  const { path } = mount.files.find(isSameName)!
  return {
    message: `${named.subject} names ${named.path}, but volume "${mount.mount.name}" puts that file at ${path}`,
    why: 'The program does not read the mounted file. It fails, or uses a file of the image instead.',
    fix: `Name ${path}, or change the mountPath.`,
  }
}

function problemOfPath(named: NamedPath, received: ReceivedContainer): Omit<ContainerProblem, 'at'> | undefined {
  const { mounts } = received
  const { path } = named
  const exists = mounts.some((mount) => [mount, ...mount.files].some((one) => isWithin(one.path, path)))
  if (exists || path.includes('/..') || NOT_AN_INPUT.test(wordsOfName(named.name))) return undefined
  const mount = mountAt(mounts, path)
  if (!mount) return misplacedFileProblem(named, received)
  return mount.isComplete && mount.files.length > 0 ? lackingFileProblem(named, mount) : undefined
}

const missingFiles: Detector = (received, { lintInput, pod }) => {
  if (received.mounts.every(({ files }) => files.length === 0) || hasStartError(pod)) return []
  const paths = [
    ...received.commands.flatMap((command) => pathsOfCommand(received, command)),
    ...variableSettingsOf(received).flatMap(pathsOfVariable),
  ]
  return paths.flatMap((named) => {
    const problem = problemOfPath(named, received)
    if (!problem) return []
    const { isLoadedInBulk, manifest } = named.value
    const isShared = isLoadedInBulk === true && receiversOf(lintInput, manifest).length > 1
    const doubt = isShared
      ? unseen('containers that share a ConfigMap through envFrom read only some of its keys')
      : problem.doubt
    return { ...problem, at: named.value, doubt }
  })
}

/** A mountPath that ends with the name of one of the volume's files was meant to have a subPath. */
const directoriesInPlaceOfFiles: Detector = (received, { pod }) =>
  received.mounts.flatMap(({ mount, path, files }, index) => {
    const name = baseName(path)
    const nested = `${path}/${name}`
    if (!FILE_EXTENSION.test(name) || !files.some((file) => file.path === nested) || hasStartError(pod)) return []
    if (allTextsOf(received).some((text) => text.includes(`${path}/`))) return []
    return {
      at: { manifest: received.workload.manifest, path: [...received.path, 'volumeMounts', index, 'mountPath'] },
      message: `container "${received.container.name}" mounts volume "${mount.name}" as a directory at ${path}, so the file is at ${nested}`,
      why: 'The program finds a directory where it expects a file. If the image has a file at that path, the container cannot start.',
      fix: `Add subPath: ${name} to the volumeMount.`,
    }
  })

export const MISSING_FILES: Lints = {
  'missing-mounted-file': {
    subject: 'Pod',
    description:
      'A command or an environment variable names a file in a mounted ConfigMap, Secret or projected volume, but the volume does not contain that file.',
    why: 'The volume hides what the image has at its mountPath, and is read-only, so the file cannot exist.',
    fix: 'Correct the path, or add the file to the volume.',
    field: 'spec',
    check: checkContainers(missingFiles, directoriesInPlaceOfFiles),
  },
}
