/** What is inside an image, as far as it matters here: what it runs, as whom, with which files, and what it weighs. */
import { drawing } from '../../std/draw.ts'
import type { Millis } from '../../std/time.ts'
import type { Files } from '../file-tree.ts'

export interface Executable {
  readonly path: string
  /** A key of the catalogue of programs. */
  readonly program: string
}

export interface ImageContent {
  readonly entrypoint?: readonly string[]
  readonly command?: readonly string[]
  /** The entrypoint is a script that runs what it is given, unless that is only options for the server. */
  readonly handsOver?: true
  readonly environment?: readonly (readonly [name: string, value: string])[]
  /** `1000`, `app`, `65535:65535` */
  readonly user?: string
  readonly workingDirectory?: string
  readonly stopSignal?: 'SIGTERM' | 'SIGQUIT' | 'SIGINT' | 'SIGUSR1'
  /** Paths that are volumes of the container's own. */
  readonly volumes?: readonly string[]
  /** Beside the shell's. */
  readonly executables?: readonly Executable[]
  /** Where its server listens, as its Dockerfile says. */
  readonly exposes?: readonly number[]
  /** A program that is run for every name that leads to none. */
  readonly otherwise?: string
  /** Whether there is a shell, and whose small programs come with it: busybox's, or the fewer ones of Debian. */
  readonly shell: boolean | 'debian'
  /** Programs beside those: `curl`. */
  readonly tools?: readonly string[]
  /** Users beside the usual ones, each with a group of its name and number: `{ nginx: 101 }`. */
  readonly accounts?: Readonly<Record<string, number>>
  /** Files over the usual ones. */
  readonly files?: Readonly<Record<string, string>>
  /** All of its files, where it was built from a Dockerfile. */
  readonly tree?: Files
}

export interface RegistryImage extends ImageContent {
  /** `docker.io/library/nginx` */
  readonly repository: string
  readonly tags: readonly string[]
  readonly digest: string
  readonly sizeBytes: number
  /** Who may fetch it; everyone when absent. */
  readonly account?: { readonly username: string; readonly password: string }
  /** How long fetching it takes; by its size when absent. */
  readonly pullMillis?: Millis
}

/** What an image starts when it is given these words: one that only prepares its server runs whatever else they name. */
export function startedWith(content: ImageContent, words: readonly string[]): readonly string[] {
  const { entrypoint = [], executables = [], handsOver } = content
  const [first = '-'] = words
  const isOther = !first.startsWith('-') && !executables.some(({ path }) => path.endsWith(`/${first}`))
  return handsOver && isOther ? words : [...entrypoint, ...words]
}

/** Sixty-four hexadecimal digits that only depend on `text`. */
export function digestOf(text: string): string {
  const draw = drawing(0)
  let digits = ''
  for (let i = 0; i < 16; i++)
    digits += Math.floor(draw(text, i) * 0x10000)
      .toString(16)
      .padStart(4, '0')
  return `sha256:${digits}`
}
