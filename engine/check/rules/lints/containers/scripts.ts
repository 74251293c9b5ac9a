/** Lints for a mounted script that a container runs, but that cannot run: it has Windows line endings, or lacks the execute permission. */
import { failsOnLineEndings, filesRunBy, lacksExecutePermission } from '../../../../links/values/scripts.ts'
import type { ReceivedCommand } from '../../../deploy/container/commands.ts'
import { mountAt, type ProjectedFile, type ReceivedMount } from '../../../deploy/container/mounts.ts'
import type { ReceivedContainer } from '../../../deploy/container/received-container.ts'
import type { Lints } from '../input/lint.ts'
import { checkContainers, commandText, type Detector, hasStartError } from './container-check.ts'

interface ScriptRun {
  readonly command: ReceivedCommand
  readonly mount: ReceivedMount
  readonly file: ProjectedFile
  readonly isExecuted: boolean
}

function scriptRunsOf({ container, commands, mounts }: ReceivedContainer): readonly ScriptRun[] {
  if (mounts.every(({ files }) => files.length === 0)) return []
  return commands.flatMap((command) =>
    filesRunBy(command, container.workingDir).flatMap(({ path, isExecuted }) => {
      const mount = mountAt(mounts, path)
      const file = mount?.files.findLast((one) => one.path === path)
      return mount && file ? { command, mount, file, isExecuted } : []
    }),
  )
}

const crlfScripts: Detector = (received) =>
  scriptRunsOf(received).flatMap(({ file: { path, content }, isExecuted }) => {
    if (content?.source?.kind !== 'ConfigMap') return []
    const message = `container "${received.container.name}" runs ${path} from ConfigMap "${content.source.name}", which has Windows line endings (CRLF)`
    return failsOnLineEndings(content.text, isExecuted) ? { at: content, message } : []
  })

const scriptsWithoutPermission: Detector = (received, { pod }) =>
  scriptRunsOf(received).flatMap(({ command, mount, file, isExecuted }) => {
    if (!isExecuted || !lacksExecutePermission(command, file.path, file.mode, file.content?.text) || hasStartError(pod))
      return []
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
