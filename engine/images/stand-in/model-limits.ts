/**
 * Detects from a container's spec that the model of its image (kubefold's built-in simulation of it) cannot run the
 * container, for example because it runs application code or uses a custom configuration. Such a container runs as a
 * stand-in: a generic program that listens on ports and passes probes.
 *
 * Left out of all models: files other than an image's best-known ones; the node's devices in a privileged container; a /dev/shm
 * that the containers of a Pod share; two processes that bind one port at different addresses.
 */

import type { Container } from '../../api/types.generated.ts'
import { baseName } from '../file-tree.ts'
import { profileOfProgram } from '../products/profiles.ts'
import { type ImageContent, resolveCommandLine } from '../registry/image-content.ts'

const commandLineOf = ({ command, args }: Container, image: ImageContent): readonly string[] =>
  command ? [...command, ...(args ?? [])] : resolveCommandLine(image, args ?? image.command ?? [])

/** `--port=3307`, `-p 5433`, `-c port=5433`. */
const PORT_OPTION = /^(?:(?:--)?port(?:=|$)|-[pP]\d*$)/

/** The Python model only follows `-c`, `http.server` and small mounted scripts. */
function isPythonApp(args: readonly string[], { volumeMounts = [], workingDir }: Container): boolean {
  if (args.length === 0 || args.includes('-c') || args.includes('http.server')) return false
  const isMounted = volumeMounts.some(({ mountPath }) =>
    [...args, workingDir ?? ''].some((arg) => arg.startsWith(mountPath)),
  )
  return args.includes('-m') || !isMounted
}

/** An interpreter or package manager of the image that the command line runs with arguments, directly or in a script. */
function codeRunnerIn(argv: readonly string[], { executables = [] }: ImageContent): string | undefined {
  const words = argv
    .join(' ')
    .trim()
    .split(/[\s;&|(]+/)
    .slice(0, -1)
    .map(baseName)
  const runners = executables.filter(({ program }) => program === 'interpreter' || program === 'stand-in')
  return runners.map(({ path }) => baseName(path)).find((name) => words.includes(name))
}

/** Options that name a configuration which the model does not read. */
const CONFIGURATION_OPTION =
  /(?:^|[\s/])(?:nginx\b[^;&|]{0,200}? -[cp]|httpd(?:-foreground)?\b[^;&|]{0,200}? -[fd]) +["']?(\/[^\s"';]*)/

/** A script that writes the configuration before it starts the server. */
const CONFIGURATION_WRITE =
  /(?:>|\b(?:cp|mv|ln|tee|sed -i)\b[^;&|\n]{0,200} ) *["']?(\/etc\/nginx|\/usr\/local\/apache2\/conf)\b/

function unsupportedConfigPath(argv: readonly string[], { executables = [] }: ImageContent): string | undefined {
  if (!executables.some(({ program }) => /^(?:nginx|httpd)\b/.test(program))) return undefined
  const line = argv.join(' ')
  const path = CONFIGURATION_OPTION.exec(line)?.[1]
  return path && path !== '/etc/nginx/nginx.conf' ? path : CONFIGURATION_WRITE.exec(line)?.[1]
}

/** Returns a clause that explains why the model cannot run the container, or undefined if it can. */
export function modelLimitOf(container: Container, image: ImageContent): string | undefined {
  const [first = '', ...args] = commandLineOf(container, image)
  const name = baseName(first)
  const [program = ''] = image.executables?.find(({ path }) => baseName(path) === name)?.program.split(' ') ?? []
  const runner = program === 'python' && isPythonApp(args, container) ? name : codeRunnerIn([name, ...args], image)
  if (runner) return `the code that ${runner} runs is not modelled`
  const model = profileOfProgram(program)?.program
  const configuration = container.volumeMounts?.find(({ mountPath }) => model?.unreadConfiguration?.test(mountPath))
  const configPath = configuration?.mountPath ?? unsupportedConfigPath([first, ...args], image)
  if (configPath) return `its configuration in ${configPath} is not modelled`
  const hasCustomPort = args.some((arg) => PORT_OPTION.test(arg)) || container.env?.some((one) => one.name === 'PGPORT')
  return model?.needsDefaultPort && hasCustomPort ? 'a database on another port is not modelled' : undefined
}
