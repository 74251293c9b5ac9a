/** The version is the same in the package, the command, the manual and the changelog. */
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { version } from '../../cli/subcommands/version.ts'
import manifest from '../../package.json' with { type: 'json' }
import { runCommand } from '../helpers/run-command.ts'

const read = (file: string): string => readFileSync(file, 'utf8')

test('the lock file has the version of the package', () => {
  const lock = JSON.parse(read('package-lock.json'))
  expect(lock.version).toBe(manifest.version)
  expect(lock.packages[''].version).toBe(manifest.version)
})

test('the command prints it', async () => {
  const { text } = await runCommand(version, '--json')
  expect(JSON.parse(text).kubefold).toBe(manifest.version)
})

test('the tarballs, images and output in the manual have it', () => {
  const files = globSync(['README.md', 'CONTRIBUTING.md', 'docs/**/*.{md,yaml,Dockerfile}'])
  const mentions = files.flatMap((file) =>
    [...read(file).matchAll(/\bkubefold(?:[-:]|@v?| (?=\S+ \(simulates))(\d+\.\d+\.\d+)/g)].map(([, named]) => ({
      file,
      named,
    })),
  )
  expect(mentions.length).toBeGreaterThan(0)
  expect(mentions.filter(({ named }) => named !== manifest.version)).toEqual([])
})

test('it is the latest release in the changelog, and each release says how to upgrade from the one before', () => {
  const releases = read('CHANGELOG.md')
    .split(/^## /m)
    .slice(1)
    .map((text) => ({ title: text.slice(0, text.indexOf('\n')), text }))
  expect(releases[0]?.title).toBe(manifest.version)
  for (const [index, earlier] of releases.slice(1).entries())
    expect(releases[index]?.text).toContain(`\n### Upgrade from ${earlier.title}\n`)
})
