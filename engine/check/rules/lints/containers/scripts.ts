/** Lints for a mounted script that a container runs, but that cannot run: it has Windows line endings, or lacks the execute permission. */
import { absolutePath } from '../../../../shell/command.ts'
import { crlfShebangFailure } from '../../../../shell/shebang.ts'
import type { ReceivedCommand } from '../../../deploy/container/commands.ts'
import { mountAt, type ProjectedFile, type ReceivedMount } from '../../../deploy/container/mounts.ts'
import type { ReceivedContainer } from '../../../deploy/container/received-container.ts'
import type { Lints } from '../input/lint.ts'
import { checkContainers, commandText, type Detector, hasStartError } from './container-check.ts'
import { SHELL, shellCallOf, simpleCommandsOf } from './shell.ts'

interface ScriptRun {
  readonly command: ReceivedCommand
  readonly mount: ReceivedMount
  readonly file: ProjectedFile
  /** The kernel executes the file. Otherwise a shell reads it, as in `sh FILE`. */
  readonly isExecuted: boolean
}

/** `args` without `command` go to the image's entrypoint, which need not execute them, so they count only if they begin with a shell. */
function commandLinesOf(command: ReceivedCommand): readonly (readonly string[])[] {
  const argv = command.words.map(({ text }) => text)
  const shell = SHELL.test(argv[0] ?? '') ? shellCallOf(command) : undefined
  if (shell?.hasScript) return simpleCommandsOf(shell.operand?.text ?? '')
  return shell || !command.followsEntrypoint ? [argv] : []
}

function scriptRunsOf({ container, commands, mounts }: ReceivedContainer): readonly ScriptRun[] {
  if (mounts.every(({ files }) => files.length === 0)) return []
  return commands.flatMap((command) =>
    commandLinesOf(command).flatMap(([program = '', ...args]) => {
      const isExecuted = !SHELL.test(program)
      const name = isExecuted ? program : (args.find((arg) => !arg.startsWith('-')) ?? '')
      // A program without a directory is looked up in PATH.
      if (isExecuted && !name.includes('/')) return []
      const path = absolutePath(container.workingDir ?? '/', name)
      const mount = mountAt(mounts, path)
      const file = mount?.files.findLast((one) => one.path === path)
      return mount && file ? { command, mount, file, isExecuted } : []
    }),
  )
}

/** A shell tolerates a carriage return after `echo`, but not after a keyword or an option of `set`. */
const BREAKS_SHELL = /^[ \t]*(?:fi|done|esac|set -[\w -]+)\r$/m

const crlfScripts: Detector = (received) =>
  scriptRunsOf(received).flatMap(({ file: { path, content }, isExecuted }) => {
    if (content?.source?.kind !== 'ConfigMap' || !content.text.includes('\r\n')) return []
    const fails = isExecuted ? crlfShebangFailure(content.text) !== undefined : BREAKS_SHELL.test(content.text)
    const message = `container "${received.container.name}" runs ${path} from ConfigMap "${content.source.name}", which has Windows line endings (CRLF)`
    return fails ? { at: content, message } : []
  })

const EXECUTE_BITS = 0o111

/** A script is split without regard to quotes, so the path in `sed 's|/data/a.conf|x|'` looks like a command too. */
const isProgram = ({ path, content }: ProjectedFile): boolean =>
  /\.(?:sh|bash|py|rb|pl)$/.test(path) || content?.text.startsWith('#!') === true

const scriptsWithoutPermission: Detector = (received, { pod }) =>
  scriptRunsOf(received).flatMap(({ command, mount, file, isExecuted }) => {
    if (!isExecuted || (file.mode & EXECUTE_BITS) !== 0 || hasStartError(pod)) return []
    if (shellCallOf(command)?.hasScript && !isProgram(file)) return []
    const { manifest, spec, specPath } = received.workload
    const volumeIndex = (spec.volumes ?? []).findIndex(({ name }) => name === mount.mount.name)
    const mode = file.mode.toString(8).padStart(4, '0')
    return {
      at: { manifest, path: [...specPath, 'volumes', volumeIndex] },
      message: `${commandText(received, command)} executes ${file.path}, but volume "${mount.mount.name}" gives that file the mode ${mode}`,
    }
  })

export const LINE_ENDINGS: Lints = {
  'crlf-script': {
    subject: 'Pod',
    description: 'A container runs a script with Windows line endings.',
    why: 'The carriage return becomes part of the last word of each line, so the kernel does not find the interpreter, or the shell rejects the script.',
    fix: 'Convert the script to LF line endings. To make Git keep LF, add `*.sh text eol=lf` to .gitattributes.',
    field: 'spec',
    check: checkContainers(crlfScripts),
  },
}

export const SCRIPT_PERMISSIONS: Lints = {
  'script-not-executable': {
    subject: 'Pod',
    description:
      'A container executes a file from a ConfigMap or Secret volume, but the volume gives that file no execute permission.',
    why: 'The command fails with "permission denied", even for root. The volume is read-only, so chmod cannot change the mode.',
    fix: 'Set defaultMode: 0755 on the volume, or pass the file to its interpreter, as in `sh FILE`.',
    field: 'spec',
    check: checkContainers(scriptsWithoutPermission),
  },
}
