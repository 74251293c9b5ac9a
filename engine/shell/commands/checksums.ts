/**
 * md5sum, sha1sum, sha256sum and sha512sum: print checksums, or verify them with `-c`.
 *
 * Upstream: GNU coreutils 9
 */
import { md5, sha1, sha256, sha512 } from '../../std/digests.ts'
import { absolutePath, type Command, type CommandHost, type CommandResult, isFileFailure } from '../command.ts'
import { joinLines } from './arguments.ts'
import { bytesOf } from './bytes.ts'
import { filter } from './filter.ts'

type Digest = (bytes: readonly number[]) => string

/** `cf80cd8a…  kubectl` */
const LINE = /^([0-9a-f]+) [ *](.+)$/

function verifyLine(digest: Digest, line: string, { files, directory }: CommandHost): string | undefined {
  const [, sum, name = ''] = LINE.exec(line) ?? []
  const text = files.read(absolutePath(directory, name))
  if (isFileFailure(text)) return `${name}: FAILED open or read`
  return `${name}: ${digest(bytesOf(text)) === sum ? 'OK' : 'FAILED'}`
}

function verifyList(digest: Digest, list: string, host: CommandHost): CommandResult {
  const lines = list.split('\n').filter((line) => LINE.test(line))
  const name = host.argv[0]!
  if (lines.length === 0) return { err: `${name}: no properly formatted checksum lines found\n`, code: 1 }
  const results = lines.map((line) => verifyLine(digest, line, host))
  const mismatches = results.filter((line) => line!.endsWith(': FAILED')).length
  const warning = `${name}: WARNING: ${mismatches} computed checksum${mismatches === 1 ? ' did' : 's did'} NOT match\n`
  return {
    out: joinLines(results as readonly string[]),
    ...(mismatches > 0 && { err: warning }),
    code: results.some((line) => !line!.endsWith(': OK')) ? 1 : 0,
  }
}

const checksumCommand = (name: string, digest: Digest): Command =>
  filter({
    description: `Print checksums; -c verifies them against a list: ${name}.`,
    grammar: { flags: 'cb', long: { check: 'c' } },
    run: (texts, { flags }, host) =>
      flags.has('c')
        ? verifyList(digest, texts.map(({ text }) => text).join(''), host)
        : {
            out: joinLines(
              texts.map(
                ({ text, name: file }) => `${digest(bytesOf(text))} ${flags.has('b') ? '*' : ' '}${file || '-'}`,
              ),
            ),
          },
  })

export const CHECKSUM_COMMANDS: Readonly<Record<string, Command>> = {
  md5sum: checksumCommand('md5sum', md5),
  sha1sum: checksumCommand('sha1sum', sha1),
  sha256sum: checksumCommand('sha256sum', sha256),
  sha512sum: checksumCommand('sha512sum', sha512),
}
