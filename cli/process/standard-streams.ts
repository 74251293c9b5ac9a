/**
 * Decides what happens when standard output or standard error cannot be written.
 *
 * A reader such as `head` may close the pipe early. The command then goes on, so that it ends with its own exit code. Any other failure
 * of standard output, such as a full disk, loses a result that someone wants, and ends the command with a message.
 */
import { fstatSync, writeFileSync } from 'node:fs'
import { isMainThread } from 'node:worker_threads'
import { EXIT } from '../arguments/command.ts'

/** Windows can report a closed pipe as EOF, and a socket as ECONNRESET. */
const isClosedByReader = ({ code }: NodeJS.ErrnoException): boolean =>
  code === 'EPIPE' || code === 'EOF' || code === 'ECONNRESET'

/** What a shell reports for a program that SIGPIPE has ended. */
const EXIT_CLOSED_PIPE = 141

export function isFileOrDevice({ fd, isTTY }: typeof process.stdout | typeof process.stderr): boolean {
  const stats = fstatSync(fd)
  return stats.isFile() || (stats.isCharacterDevice() && !isTTY)
}

/** Node ignores it if a file takes only a part of a chunk, as it does when the disk fills up. `writeFileSync` writes the rest, or throws. */
function writeWholeChunks(stream: typeof process.stdout, onFailure: (error: Error) => void): void {
  stream._write = (chunk: Uint8Array, _encoding, done): void => {
    let failure: Error | undefined
    try {
      writeFileSync(stream.fd, chunk)
    } catch (error) {
      failure = error as Error
      onFailure(failure)
    }
    done(failure)
  }
}

/** Call it once, before anything is printed. It also covers `console.log`, which hides errors from its caller. */
export function handleStreamErrors(): void {
  // The streams of a worker thread lead to the main thread, not to a file.
  if (!isMainThread) return
  let failure: Error | undefined
  const remember = (error: Error): void => {
    failure ??= error
  }
  // The stream emits its error only later, and the command may call `process.exit` before that.
  if (isFileOrDevice(process.stdout)) writeWholeChunks(process.stdout, remember)
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (isClosedByReader(error)) return
    remember(error)
    process.exit()
  })
  // There is no place left to report this, and the result does not depend on it.
  process.stderr.on('error', () => {})
  process.once('exit', (code) => {
    if (!failure) return
    console.error(`kubefold: cannot write to standard output: ${failure.message}`)
    if (code !== EXIT.internal) process.exitCode = EXIT.usage
  })
}

/** For a command that has no end of its own, and no purpose without a reader. */
export function exitWhenOutputCloses(): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (isClosedByReader(error)) process.exit(EXIT_CLOSED_PIPE)
  })
}
