/** The simulated content of a container image: its configuration (entrypoint, user, environment), files and size. */
import { drawForSeed } from '../../std/draw.ts'
import type { Millis } from '../../std/time.ts'
import type { Files } from '../file-tree.ts'

export interface Executable {
  readonly path: string
  /** A name in the program registry. */
  readonly program: string
}

/** What a container gets from its image: the image's configuration, programs and files. */
export interface ImageContent {
  readonly entrypoint?: readonly string[]
  readonly command?: readonly string[]
  /** The entrypoint is a wrapper script that execs its arguments, unless they are options for the server. */
  readonly handsOver?: true
  readonly environment?: readonly (readonly [name: string, value: string])[]
  /** `1000`, `app`, `65535:65535` */
  readonly user?: string
  readonly workingDirectory?: string
  readonly stopSignal?: 'SIGTERM' | 'SIGQUIT' | 'SIGINT' | 'SIGUSR1'
  /** The Dockerfile's VOLUME paths. */
  readonly volumes?: readonly string[]
  /** Programs in addition to the shell's commands. */
  readonly executables?: readonly Executable[]
  /** The Dockerfile's EXPOSE ports. */
  readonly exposes?: readonly number[]
  /** The fallback program for command names that the image does not define. */
  readonly otherwise?: string
  /** The image was built here, and kubefold cannot run its command. A stand-in runs in its place. */
  readonly isStandIn?: true
  /** Whether the image has a shell, and which utilities: busybox's (true) or Debian's smaller set. */
  readonly shell: boolean | 'debian'
  /** Additional commands, such as `curl`. */
  readonly tools?: readonly string[]
  /** Additional users, each with a group of the same name and ID: `{ nginx: 101 }`. */
  readonly accounts?: Readonly<Record<string, number>>
  /** The members of the distribution's groups, separated by commas: `{ sudo: 'ubuntu' }`. */
  readonly groupMembers?: Readonly<Record<string, string>>
  /** Directories that belong to one of the accounts. */
  readonly directories?: Readonly<Record<string, readonly [owner: string, mode: number]>>
  /** Files added on top of the base file system. */
  readonly files?: Readonly<Record<string, string>>
  /** The complete file system of an image built from a Dockerfile. */
  readonly tree?: Files
}

/** Programs that only keep a container running or hold one port open. */
export const isPlaceholderProgram = (program: string): boolean =>
  /^(?:stand-in \d+|agent|mongo|rabbitmq|memcached)$/.test(program)

/** An image that can be pulled from the simulated registry. */
export interface RegistryImage extends ImageContent {
  /** `docker.io/library/nginx` */
  readonly repository: string
  readonly tags: readonly string[]
  readonly digest: string
  readonly sizeBytes: number
  /** The credentials required to pull the image; public if absent. */
  readonly account?: { readonly username: string; readonly password: string }
  /** The pull duration; derived from the size if absent. */
  readonly pullMillis?: Millis
}

/**
 * The configuration files that a wrapper entrypoint takes as the first argument of its server, by the server's program. The stand-in on
 * port 5000 is the image `registry`.
 *
 * Upstream: docker-entrypoint.sh of github.com/docker-library/redis and github.com/distribution/distribution-library-image
 */
const CONFIGURATION_FILES: ReadonlyMap<string, RegExp> = new Map([
  ['redis', /\.conf$/],
  ['stand-in 5000', /\.ya?ml$/],
])

/** Whether a wrapper entrypoint passes this first argument to its server, and does not execute it. */
export const isServerArgument = ({ executables = [] }: ImageContent, first: string): boolean =>
  first.startsWith('-') || CONFIGURATION_FILES.get(executables[0]?.program ?? '')?.test(first) === true

/**
 * The command line that an image runs for the given arguments. A wrapper entrypoint is skipped if they name another
 * program.
 */
export function resolveCommandLine(content: ImageContent, args: readonly string[]): readonly string[] {
  const { entrypoint = [], executables = [], handsOver } = content
  const [first = '-'] = args
  const isOtherProgram =
    !isServerArgument(content, first) && !executables.some(({ path }) => path.endsWith(`/${first}`))
  return handsOver && isOtherProgram ? args : [...entrypoint, ...args]
}

/** A deterministic digest of `text` that looks like SHA-256. */
export function digestOf(text: string): string {
  const draw = drawForSeed(0)
  let digits = ''
  for (let i = 0; i < 16; i++)
    digits += Math.floor(draw(text, i) * 0x10000)
      .toString(16)
      .padStart(4, '0')
  return `sha256:${digits}`
}
