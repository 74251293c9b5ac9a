/**
 * Where every plausible image runs, a container must not fail for a reason that the real image would not have. This file
 * tells such failures from real ones. A stand-in then takes the place of the main process, and a probe or a hook succeeds.
 */

import type { ProgramOutput } from '../../../images/program.ts'
import { plainlyFails } from '../../../images/stand-in/failing-command.ts'
import { isRefusal, noticeQuotedIn, REFUSED_EXIT_CODE } from '../../../std/notice.ts'
import type { ContainerInPod } from '../../kubelet/dependencies.ts'
import { processById } from '../../runtime/cri.ts'
import { imageOf } from '../../runtime/image-store.ts'
import type { Process } from '../../runtime/process.ts'
import { controlledFiles } from './probed-files.ts'

/** The error that ends a program is in its last lines. */
const LAST_LINES = 3

const lastLinesOf = ({ printed = [], stdout = '', stderr = '' }: ProgramOutput): readonly string[] =>
  `${printed.map(({ text }) => text).join('')}${stdout}${stderr}`.trimEnd().split('\n').slice(-LAST_LINES)

/** Whether the process ends with a refusal: it has the exit code of one, or its last lines report one. */
function endsWithRefusal({ notices = [] }: Process, output: ProgramOutput): boolean {
  const refusals = [...notices, ...(output.notices ?? [])].filter(isRefusal)
  const hasItsCode = refusals.some(({ missingProgram }) => output.exit === (missingProgram ? 127 : REFUSED_EXIT_CODE))
  return hasItsCode || noticeQuotedIn(lastLinesOf(output).join('\n'), refusals) !== undefined
}

const MISSING_FILE = /no such file|nonexistent|can't cd|unknown (?:user|group)|invalid (?:user|group)/i

const pathsIn = (text: string): readonly string[] => text.match(/(?<![\w./:-])\/[\w./-]+/g) ?? []

/** Whether a program that kubefold has not run may have written to a volume. */
function mayHaveSkippedWriter(name: string, { ctx, record, running }: ContainerInPod): boolean {
  const { volumes, containers, initContainers = [] } = record.pod.spec
  const volume = volumes?.find((one) => one.name === name)
  if (volume?.configMap ?? volume?.secret ?? volume?.projected ?? volume?.downwardAPI) return false
  const writers = [...initContainers, ...containers].filter(({ volumeMounts }) =>
    volumeMounts?.some((mount) => mount.name === name && !mount.readOnly),
  )
  return record.runtime.containers.some(
    (one) =>
      writers.some((writer) => writer.name === one.name) &&
      (ctx.machine.unmodelledCommands?.some(({ image, container }) => image === one.image && container === one.name) ||
        (one.name !== running.name && imageOf(ctx.machine.images, one.imageDigest)?.content.otherwise !== undefined)),
  )
}

/** The files of a volume do not come from the image, so an error about one is real. */
function isAboutVolume(line: string, context: ContainerInPod): boolean {
  const mounts = context.container.volumeMounts?.filter(({ name }) => !mayHaveSkippedWriter(name, context)) ?? []
  return pathsIn(line).some((path) => mounts.some(({ mountPath }) => path.startsWith(mountPath.replace(/\/?$/, '/'))))
}

/** Whether a probe looks at a file that the container's own commands or the user control. */
function probesControlledFile({ argv, purpose }: Process, { container }: ContainerInPod): boolean {
  const controlled = controlledFiles(container)
  return purpose.kind === 'probe' && pathsIn(argv.join(' ')).some((path) => controlled.includes(path))
}

/** With `runAsNonRoot` alone, a stand-in's user is made up, and the real one may own the image's directories. */
const hasAssumedUser = ({ container, record, running, content }: ContainerInPod): boolean =>
  running.uid !== 0 &&
  (container.securityContext?.runAsUser ?? record.pod.spec.securityContext?.runAsUser ?? content.user) === undefined

/** The error of wget or curl for a host name under a common top-level domain. */
const PUBLIC_HOST_ERROR = /(?:bad address '|not resolve host: )[\w.-]+\.(?:com|org|net|io|cn|ch|me|info)(?![\w.-])/

/** Init containers and hooks download what a real cluster can reach. Elsewhere, such a request may test a NetworkPolicy. */
const isFailedDownload = (line: string, { purpose }: Process, { running }: ContainerInPod): boolean =>
  (purpose.kind === 'hook' || running.kind === 'init') && PUBLIC_HOST_ERROR.test(line)

/** Whether a process that exits with an error does so only because kubefold lacks the internet, or a program or a file of the real image. */
export function failsOnlyHere(context: ContainerInPod, instance: Process, output: ProgramOutput): boolean {
  const { record, running, container, content } = context
  const { kind } = instance.purpose
  // A user who is attached reads the error, and needs the exit code.
  if (kind === 'session' || (kind === 'main' && container.stdin) || running.standIn) return false
  if (kind === 'main' && (instance.program === 'stand-in' || output.exit! > 128)) return false
  if (plainlyFails(instance.argv, true) || probesControlledFile(instance, context)) return false
  if (kind !== 'main' && processById(record.processes, running.id)?.standInPorts) return true
  if (kind === 'hook' && content.otherwise) return true
  if (endsWithRefusal(instance, output)) return true
  const lacksFile = (line: string): boolean =>
    content.otherwise !== undefined &&
    (MISSING_FILE.test(line) || (hasAssumedUser(context) && /permission denied/i.test(line))) &&
    !isAboutVolume(line, context)
  return lastLinesOf(output).some(
    (line) => isFailedDownload(line, instance, context) || (kind !== 'probe' && lacksFile(line)),
  )
}
