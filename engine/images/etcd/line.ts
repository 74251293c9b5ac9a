/**
 * Command-line parsing for etcdctl and etcdutl. Flags may appear anywhere and fall back to ETCDCTL_* environment
 * variables.
 *
 * Upstream: github.com/spf13/cobra, etcdctl/ctlv3/command/global.go
 */
import { environmentOf, type ProgramHost } from '../program.ts'

export interface Line {
  readonly words: readonly string[]
  readonly values: Readonly<Record<string, string>>
  readonly switches: ReadonlySet<string>
}

const VALUES: ReadonlySet<string> = new Set(
  `endpoints cacert cert key write-out command-timeout dial-timeout limit rev consistency data-dir name initial-cluster
  initial-advertise-peer-urls initial-cluster-token bump-revision peer-urls`.split(/\s+/),
)

const SWITCHES: ReadonlySet<string> = new Set(
  'cluster prefix keys-only print-value-only count-only prev-kv from-key hex debug help skip-hash-check mark-compacted learner'.split(
    ' ',
  ),
)

const SHORT: Readonly<Record<string, string>> = { '-w': '--write-out', '-h': '--help' }

/** Returns the parsed command line, or the first unknown flag. */
export function readLine({ argv }: ProgramHost): Line | string {
  const [words, values, switches]: [string[], Record<string, string>, Set<string>] = [[], {}, new Set()]
  for (let at = 1; at < argv.length; at++) {
    const word = SHORT[argv[at]!] ?? argv[at]!
    if (!word.startsWith('--')) {
      words.push(word)
      continue
    }
    const [name = '', value] = word.slice(2).split(/=(.*)/s)
    if (VALUES.has(name)) values[name] = value ?? argv[++at] ?? ''
    else if (SWITCHES.has(name)) value === 'false' || switches.add(name)
    else return word.split('=', 1)[0]!
  }
  return { words, values, switches }
}

/** The value of a flag or of its environment variable, such as `ETCDCTL_CACERT`. */
export const settingOf = (line: Line, host: ProgramHost, name: string): string | undefined =>
  line.values[name] ?? environmentOf(host, `ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`)
