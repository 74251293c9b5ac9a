/**
 * md5sum, sha1sum, sha256sum and sha512sum: print checksums, or verify them with `-c`.
 *
 * Upstream: GNU coreutils 9
 */
import { md5, sha1, sha256, sha512 } from '../../std/digests.ts'
import { absolutePath, type Command, type CommandHost, type Finished, isFileFailure } from '../command.ts'
import { joinLines } from './arguments.ts'
import { filter } from './filter.ts'
import { bytesOf } from './hexdump.ts'

type Digest = (bytes: readonly number[]) => string

/** `cf80cd8a…  kubectl` */
const LINE = /^([0-9a-f]+) [ *](.+)$/

function checked(digest: Digest, line: string, { files, directory }: CommandHost): string | undefined {
  const [, sum, name = ''] = LINE.exec(line) ?? []
  const text = files.read(absolutePath(directory, name))
  if (isFileFailure(text)) return `${name}: FAILED open or read`
  return `${name}: ${digest(bytesOf(text)) === sum ? 'OK' : 'FAILED'}`
}

function check(digest: Digest, list: string, host: CommandHost): Finished {
  const lines = list.split('\n').filter((line) => LINE.test(line))
  const name = host.argv[0]!
  if (lines.length === 0) return { err: `${name}: no properly formatted checksum lines found\n`, code: 1 }
  const told = lines.map((line) => checked(digest, line, host))
  const wrong = told.filter((line) => line!.endsWith(': FAILED')).length
  const warning = `${name}: WARNING: ${wrong} computed checksum${wrong === 1 ? ' did' : 's did'} NOT match\n`
  return {
    out: joinLines(told as readonly string[]),
    ...(wrong > 0 && { err: warning }),
    code: told.some((line) => !line!.endsWith(': OK')) ? 1 : 0,
  }
}

const summing = (name: string, digest: Digest): Command =>
  filter({
    about: `Print checksums; -c verifies them against a list: ${name}.`,
    grammar: { flags: 'cb', long: { check: 'c' } },
    run: (texts, { flags }, host) =>
      flags.has('c')
        ? check(digest, texts.map(({ text }) => text).join(''), host)
        : { out: joinLines(texts.map(({ text, name: file }) => `${digest(bytesOf(text))}  ${file || '-'}`)) },
  })

export const SUMS: Readonly<Record<string, Command>> = {
  md5sum: summing('md5sum', md5),
  sha1sum: summing('sha1sum', sha1),
  sha256sum: summing('sha256sum', sha256),
  sha512sum: summing('sha512sum', sha512),
}
