/** Option and file access for the openssl subcommands: `-in FILE`, `-out FILE`, `-subj /CN=dana`. */
import { absolutePath, type CommandHost, type Finished, isFileFailure } from '../../command.ts'

/** The value of an option, or undefined if it is absent. */
export function valueOf({ argv }: CommandHost, option: string): string | undefined {
  const at = argv.indexOf(option)
  return at < 0 ? undefined : argv[at + 1]
}

export const isGiven = ({ argv }: CommandHost, ...options: readonly string[]): boolean =>
  options.some((option) => argv.includes(option))

export const fail = (err: string, code = 1): Finished => ({ err: `${err}\n`, code })

export const isWrong = (value: string | Finished): value is Finished => typeof value !== 'string'

/** Reads the file that an option names. `description` appears in the error message. */
export function fileAt(host: CommandHost, option: string, what: string): string | Finished {
  const name = valueOf(host, option) ?? ''
  const text = host.files.read(absolutePath(host.directory, name))
  return isFileFailure(text) ? fail(`Could not open file or uri for loading ${what} from ${name}`) : text
}

export function keep({ files, directory }: CommandHost, name: string, text: string): Finished {
  const failed = files.write(absolutePath(directory, name), text)
  return failed ? fail(`Can't open "${name}" for writing, ${failed.failure}`) : {}
}

/** Writes to the `-out` file, or to stdout. */
export function put(host: CommandHost, text: string): Finished {
  const name = valueOf(host, '-out')
  return name === undefined ? { out: text } : keep(host, name, text)
}
