/**
 * `agnhost mounttest`: prints the file system type, modes, owners and contents of paths in a volume. The order of the
 * operations matters, because one invocation can write a file and then read it.
 *
 * Upstream: test/images/agnhost/mounttest
 */

import { type FileNode, type FileProblem, isProblem, type Mount } from '../../../images/file-tree.ts'
import type { Program, ProgramHost, ProgramOutput } from '../../../images/program.ts'
import { seconds } from '../../../std/time.ts'
import { flagNumber, flagText } from './flags.ts'

const WORDS: Partial<Readonly<Record<FileProblem, string>>> = {
  ENOENT: 'no such file or directory',
  EISDIR: 'is a directory',
  ENOTDIR: 'not a directory',
  EROFS: 'read-only file system',
}

const wordsFor = (problem: FileProblem): string => WORDS[problem] ?? problem

interface Said {
  readonly text: string
  readonly failed?: true
}

const LETTERS = 'rwxrwxrwx'

/** Formats the permission bits like Go's FileMode. */
const permissionText = (mode: number): string =>
  `-${[...LETTERS].map((letter, at) => (mode & (1 << (8 - at)) ? letter : '-')).join('')}`

const KIND_LETTERS = { directory: 'd', link: 'L', file: '' } as const

/** Go prefixes the type and special bits, and prints a hyphen only if there are none. */
function modeText({ kind, mode }: FileNode): string {
  const special = [mode & 0o4000 && 'u', mode & 0o2000 && 'g', mode & 0o1000 && 't'].filter(Boolean).join('')
  const front = KIND_LETTERS[kind] + special
  return front === '' ? permissionText(mode) : front + permissionText(mode).slice(1)
}

const MAGIC: Readonly<Record<string, string>> = { ext4: '61267', overlay: '2035054128' }

function fileSystemOf({ files }: ProgramHost, path: string): string {
  const holds = ({ at }: Mount) => path === at || path.startsWith(`${at}/`)
  const mount = files()
    .mounts.filter(holds)
    .reduce((best, one) => (one.at.length >= best.at.length ? one : best))
  return MAGIC[mount.fileSystem] ?? mount.fileSystem
}

const missing = (call: string, path: string): Said => ({
  text: `error from ${call}("${path}"): no such file or directory\n`,
  failed: true,
})

const aboutNode =
  (call: string, say: (node: FileNode, path: string, host: ProgramHost) => string) =>
  (path: string, host: ProgramHost): Said => {
    const node = path === '/' ? host.files().stat('') : host.files().stat(path)
    return node ? { text: say(node, path, host) } : missing(call, path)
  }

function content(path: string, { files }: ProgramHost): Said {
  const text = files().read(path)
  return isProblem(text)
    ? { text: `error reading file content for "${path}": open ${path}: ${wordsFor(text.problem)}\n`, failed: true }
    : { text: `content of file "${path}": ${text}\n` }
}

const FIRST_CONTENT = 'mount-tester new file\n'

const newFile =
  (mode: number) =>
  (path: string, host: ProgramHost): Said => {
    const found = host.files().write(path, FIRST_CONTENT, mode)
    return found
      ? { text: `error writing new file "${path}": open ${path}: ${wordsFor(found.problem)}\n`, failed: true }
      : content(path, host)
  }

const TASKS: readonly (readonly [flag: string, run: (path: string, host: ProgramHost) => Said])[] = [
  ['fs_type', aboutNode('statfs', (_node, path, host) => `mount type of "${path}": ${fileSystemOf(host, path)}\n`)],
  ['new_file_0644', newFile(0o644)],
  ['new_file_0666', newFile(0o666)],
  ['new_file_0660', newFile(0o660)],
  ['new_file_0777', newFile(0o777)],
  ['file_mode', aboutNode('Stat', (node, path) => `mode of file "${path}": ${modeText(node)}\n`)],
  ['file_perm', aboutNode('Stat', (node, path) => `perms of file "${path}": ${permissionText(node.mode)}\n`)],
  [
    'file_owner',
    aboutNode('stat', ({ uid, gid }, path) => `owner UID of "${path}": ${uid}\nowner GID of "${path}": ${gid}\n`),
  ],
  ['file_content', content],
]

function tasks(host: ProgramHost): readonly Said[] {
  return TASKS.flatMap(([flag, run]) => {
    const path = flagText(host, flag)
    return path ? [run(path, host)] : []
  })
}

interface State {
  readonly until: number
  readonly failed: boolean
}

const AGAIN_AFTER = seconds(2)

/** Polls a file until it has the expected content or the retry time expires. */
function look(state: State, path: string, host: ProgramHost): readonly [State, ProgramOutput] {
  const now = host.now()
  if (now >= state.until) return [state, { exit: state.failed ? 1 : 0 }]
  const text = host.files().read(path)
  const wakeAt = now + AGAIN_AFTER
  if (isProblem(text)) {
    const stdout = `Error reading file ${path}: open ${path}: ${wordsFor(text.problem)}, retrying\n`
    return [
      { ...state, failed: true },
      { stdout, wakeAt },
    ]
  }
  const stdout = `content of file "${path}": ${text}\n`
  const after = { ...state, failed: false }
  if (flagText(host, 'break_on_expected_content') === 'false') return [after, { stdout, wakeAt }]
  if (text === FIRST_CONTENT) return [after, { stdout, exit: 0 }]
  return [after, { stdout: `${stdout}Unexpected content. Expected: ${FIRST_CONTENT}. Retrying\n`, wakeAt }]
}

export const mountTest: Program<State> = {
  run: (state, input, host) => {
    const looped = flagText(host, 'file_content_in_loop')
    if (input.type === 'signal') return [state!, { exit: 2 }]
    if (state) return look(state, looped!, host)
    const said = tasks(host)
    const text = said.map((one) => one.text).join('')
    const failed = said.some((one) => one.failed)
    const begun: State = { until: host.now() + seconds(flagNumber(host, 'retry_time', 180)), failed }
    if (!looped) return [begun, { stdout: text, exit: failed ? 1 : 0 }]
    const [next, output] = look(begun, looped, host)
    return [next, { ...output, stdout: text + (output.stdout ?? '') }]
  },
}
