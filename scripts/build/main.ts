/** `npm run build`, which `prepare` also runs: builds what the package ships, and skips what is up to date. */

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { command, descriptions, library } from './bundle.js'
import { type CourseOptions, course } from './course.ts'
import { packageWithoutCourse } from './package-without-course.ts'
import { withProgress } from './progress.ts'
import { fromRoot, type Target, update } from './targets.js'

const HELP = `usage: npm run build [-- [TARGET...] [--no-previews] [--verbose]]

Builds the targets that are out of date; all of them by default. Remove dist/ to force a rebuild.
  course      dist/site. It offers the package for download, so this builds all other targets too.
  download    dist/site/kubefold-cli.tgz, which is that package. This builds all targets but the course.
  command     dist/cli
  library     dist/kubefold.js
  types       dist/types
  schemas     schemas/
  licenses    dist/THIRD-PARTY-LICENSES.txt

  --no-previews   Leave out the course's link previews, whose tools have to be downloaded once.
  --verbose       Show the output of the site generator.
`

const types: Target = {
  name: 'types',
  sources: ['engine', 'scripts/build', 'tsconfig.json', 'package-lock.json'],
  output: 'dist/types/index.d.ts',
  build: async () => (await import('./declarations.ts')).buildDeclarations(),
}

/** Editors are pointed at node_modules/kubefold/schemas. Indentation would be most of their size. */
const schemas: Target = {
  name: 'schemas',
  sources: ['cli/schemas', 'scripts/build'],
  output: 'schemas/config.json',
  build() {
    rmSync(fromRoot('schemas'), { recursive: true, force: true })
    mkdirSync(fromRoot('schemas'))
    for (const name of readdirSync(fromRoot('cli/schemas'))) {
      const schema: unknown = JSON.parse(readFileSync(fromRoot(`cli/schemas/${name}`), 'utf8'))
      writeFileSync(fromRoot(`schemas/${name}`), JSON.stringify(schema))
    }
  },
}

const licenses: Target = {
  name: 'licenses',
  sources: ['cli', 'engine', 'lessons', 'scripts/build', 'package-lock.json'],
  output: 'dist/THIRD-PARTY-LICENSES.txt',
  build: async () => writeFileSync(fromRoot(licenses.output), (await import('./licenses.ts')).licenseNotices()),
}

/** Builds the named targets, or all of them. */
export async function build(names: readonly string[], options: CourseOptions = {}): Promise<void> {
  const packed = [types, command, library, schemas, licenses]
  const known = ['course', 'download', ...packed.map(({ name }) => name)]
  const unknown = names.find((name) => !known.includes(name))
  if (unknown !== undefined) throw new Error(`unknown target "${unknown}"\n\n${HELP}`)
  const hasCourse = names.length === 0 || names.includes('course')
  const hasDownload = hasCourse || names.includes('download')
  const targets = packed.filter(({ name }) => hasDownload || names.includes(name))
  if (hasCourse) targets.unshift(course(options))
  await update(withProgress(descriptions))
  await Promise.all(targets.map((target) => update(withProgress(target))))
  if (hasDownload) await update(withProgress(packageWithoutCourse()))
}

if (import.meta.main) {
  try {
    const options = {
      help: { type: 'boolean' },
      verbose: { type: 'boolean' },
      'no-previews': { type: 'boolean' },
    } as const
    const { values, positionals } = parseArgs({ options, allowPositionals: true })
    if (values.help) console.log(HELP)
    else await build(positionals, { verbose: values.verbose, previews: !values['no-previews'] })
  } catch (error) {
    console.error((error as Error).message)
    process.exitCode = 1
  }
}
