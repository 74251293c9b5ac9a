/** Finds the files of the repository that name a version of Kubernetes. */
import { spawnSync } from 'node:child_process'

/** Recordings and the changelog state facts about a release, and the other files are written by a command. */
const IGNORED = [
  ...['CHANGELOG.md', '**/testdata/**', '**/recordings/**', 'exercises/versions/**', 'tests/compatibility/**'],
  ...['package-lock.json', '**/go.sum', '**/*.generated.*', '**/*.snap', 'tests/transcripts/**'],
]

/** Takes the output of `git grep --null`. BusyBox has tags that look like versions of Kubernetes. */
export function countMentions(grepOutput: string, series: string): ReadonlyMap<string, number> {
  const mention = new RegExp(`(?<![\\d.]|busybox:|BusyBox v)${RegExp.escape(series)}(?!\\d)`)
  const counts = new Map<string, number>()
  for (const line of grepOutput.split('\n')) {
    const [file = '', text = ''] = line.split('\0')
    if (mention.test(text)) counts.set(file, (counts.get(file) ?? 0) + 1)
  }
  return counts
}

/** The number of lines in each file that name a series, such as `1.30`. */
export function filesNaming(series: string): ReadonlyMap<string, number> {
  const paths = [':(top)', ...IGNORED.map((glob) => `:(top,exclude,glob)${glob}`)]
  const { status, stdout, stderr, error } = spawnSync(
    'git',
    ['grep', '--full-name', '--null', '-I', '-F', series, '--', ...paths],
    { cwd: import.meta.dirname, encoding: 'utf8', maxBuffer: 2 ** 28 },
  )
  // The exit code is 1 if nothing matches.
  if (status !== 0 && status !== 1) throw new Error(`git grep failed: ${error?.message ?? stderr}`)
  return countMentions(stdout, series)
}
