/** Finds the manifests that a program other than a shell script names and fills in. Only the programs near such a file are read. */

import { spend } from '../../../std/budget.ts'
import { memoizeByString } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { isWithin } from '../../../std/paths.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'
import type { Pipeline } from '../../model/files/pipeline.ts'
import { resemblesManifest } from '../discovery/classify.ts'
import { startOf } from '../files/positions.ts'
import { CHECKOUT, namesIn, type Repository, textAt, treePath } from './repository.ts'

const PROGRAM = /\.(?:py|[cm]?[jt]s|go|rb|tf|pl|php|rs|java|kt|groovy|cs|ps1)$/
const TEST_PROGRAM = /(?:^test_|[._](?:test|spec)\.)/
const PROGRAM_FOLDER = /^(?:scripts?|tools?|hack|bin|src|lib|app|cmd|terraform|tasks)$/
const TEMPLATE_PATH = /(?:^|[/._-])(?:templates?|tmpl|tpl|skeleton|skel)(?:[/._-]|$)/i

/** `{name}`, `${name}`, `{{ name }}`, `%(name)s`, `<%= name %>`, `__NAME__` and `<NAME>`. */
const PLACEHOLDER =
  /\{\{[- ]{0,2}\.?(\w{2,60})|\{(\w{2,60})\}|%\((\w{2,60})\)[sd]|<%= ?@?(\w{2,60})|(__[A-Z]\w{0,60}__|<[A-Z_]{2,60}>)/g

/** Those in the value of a field. A block of text is a script or a file for a container, with placeholders of its own. */
const placeholdersIn = (text: string): readonly string[] =>
  [...text.matchAll(/^[ \t-]{0,80}[\w./-]{1,80}: .{0,300}/gm)].flatMap(([line]) =>
    [...line.matchAll(PLACEHOLDER)].map((groups) => groups.slice(1).join('')),
  )

/** Text that a program would not have if it only applied the file. */
const FILLS_IN = /format|replace|substitut|templat|render|sprintf|jinja|gsub|\.sub\(|\berb\b| % /i

const MAX_PROGRAMS_IN_FOLDER = 40
const MAX_PROGRAMS = 300
const MAX_PLACEHOLDERS = 20
const LEVELS_ABOVE = 2

/** The tasks of an Ansible role are programs too. */
const isProgram = (folder: string, name: string): boolean =>
  (PROGRAM.test(name) && !TEST_PROGRAM.test(name)) || (baseName(folder) === 'tasks' && /\.ya?ml$/.test(name))

/** The folder itself, two above it, and the usual folders of programs in them. */
function foldersNear(repository: Repository, folder: string): readonly string[] {
  const above = Array.from({ length: LEVELS_ABOVE + 1 }, (_, level) => join(folder, `.${'/..'.repeat(level)}`))
  return above
    .filter((path) => isWithin(path, CHECKOUT))
    .flatMap((path) => [
      path,
      ...namesIn(repository, path).flatMap((name) => (PROGRAM_FOLDER.test(name) ? join(path, name) : [])),
    ])
}

/** The line on which a string ends in the name, and names no other folder than the file's own. */
function lineNaming(text: string, path: string): number | undefined {
  const name = baseName(path)
  if (!text.includes(name)) return undefined
  const index = text.split('\n').findIndex((line) => {
    const at = line.indexOf(name)
    const before = line.slice(Math.max(0, at - 200), at)
    if (at < 0 || /^\s*(?:#|\*|\/\/(?!go:embed))/.test(line) || /[\w.-]$/.test(before)) return false
    const folder = /([\w-]+)\/$/.exec(before)?.[1]
    return (
      (folder === undefined || folder === baseName(parentOf(path))) &&
      /^(?:["']|`[,)]|\s*$)/.test(line.slice(at + name.length))
    )
  })
  return index < 0 ? undefined : index + 1
}

/** `manifests` are the YAML files outside charts. */
export function findTemplates(repository: Repository, manifests: readonly string[]): Pipeline['templates'] {
  const programsIn = memoizeByString((folder): readonly string[] =>
    namesIn(repository, folder)
      .filter((name) => isProgram(folder, name))
      .slice(0, MAX_PROGRAMS_IN_FOLDER)
      .map((name) => join(folder, name)),
  )
  const texts = new Map<string, string>()
  const programText = (program: string): string => {
    if (!texts.has(program) && texts.size < MAX_PROGRAMS) {
      const text = textAt(repository, program)
      texts.set(program, FILLS_IN.test(text) ? text : '')
    }
    return texts.get(program) ?? ''
  }
  const templateAt = (path: string, programs: readonly string[]): Pipeline['templates'] => {
    const text = textAt(repository, path)
    const isNamedTemplate = TEMPLATE_PATH.test(path)
    const placeholders =
      isNamedTemplate || !/[{<%]|__/.test(text) ? [] : unique(placeholdersIn(text)).slice(0, MAX_PLACEHOLDERS)
    if (!(isNamedTemplate || placeholders.length > 0) || !resemblesManifest(text)) return []
    for (const program of programs) {
      const code = programText(program)
      spend(repository.budget, code.length / 4096)
      const line = lineNaming(code, path)
      // Ansible and Terraform take the values from other files.
      const fillsIn =
        isNamedTemplate || /\.(?:tf|ya?ml)$/.test(program) || placeholders.some((name) => code.includes(name))
      if (line && fillsIn)
        return [{ path: treePath(repository, path), place: startOf(treePath(repository, program), line) }]
    }
    return []
  }
  return [...groupBy(manifests, parentOf)].flatMap(([folder, paths]) => {
    const programs = foldersNear(repository, folder).flatMap(programsIn)
    return programs.length > 0 ? paths.flatMap((path) => templateAt(path, programs)) : []
  })
}
