/** Option and file access for the openssl subcommands: `-in FILE`, `-out FILE`, `-subj /CN=dana`. */
import { absolutePath, type CommandHost, type CommandResult, isFileFailure } from '../../command.ts'

/** The value of an option, or undefined if it is absent. */
export function optionValue({ argv }: CommandHost, option: string): string | undefined {
  const at = argv.indexOf(option)
  return at < 0 ? undefined : argv[at + 1]
}

export const hasOption = ({ argv }: CommandHost, ...options: readonly string[]): boolean =>
  options.some((option) => argv.includes(option))

export const fail = (err: string, code = 1): CommandResult => ({ err: `${err}\n`, code })

export const isFailure = (value: string | CommandResult): value is CommandResult => typeof value !== 'string'

/** Reads the file that an option names. `description` appears in the error message. */
export function readOptionFile(host: CommandHost, option: string, description: string): string | CommandResult {
  const name = optionValue(host, option) ?? ''
  const text = host.files.read(absolutePath(host.directory, name))
  return isFileFailure(text) ? fail(`Could not open file or uri for loading ${description} from ${name}`) : text
}

export function writeFile({ files, directory }: CommandHost, name: string, text: string): CommandResult {
  const failed = files.write(absolutePath(directory, name), text)
  return failed ? fail(`Can't open "${name}" for writing, ${failed.failure}`) : {}
}

/** Writes to the `-out` file, or to stdout. */
export function writeOutput(host: CommandHost, text: string): CommandResult {
  const name = optionValue(host, '-out')
  return name === undefined ? { out: text } : writeFile(host, name, text)
}
