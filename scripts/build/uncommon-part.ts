/**
 * A plugin for the site's worker that makes a part (engine/std/part.ts) of the files that lazy/uncommon.ts lists. Each
 * is split (split-module.ts). Its importers get the front, whose stubs throw `MissingPart` until the part with the backs is loaded.
 */
import { readFileSync } from 'node:fs'
import { resolve, sep } from 'node:path'
import { type Plugin, transformWithOxc } from 'vite'
import { importedPath } from './imported-path.js'
import { splitModule } from './split-module.ts'

const idOf = (path: string): string => resolve(path).split(sep).join('/')

const LIST = idOf('lessons/site/session/worker/lazy/uncommon.ts')
const PARTS = JSON.stringify(idOf('engine/std/part.ts'))
const STUBS = '\0stubs'
const BACK = '?back'

/**
 * The parts and jobs that are not in the first download. They load this part first, so their code never meets a stub
 * that throws: some of it runs when it is evaluated, catches every error, or is never retried. The queries of the map and
 * the pictures do none of these, and a lesson may open with them.
 */
const LATER_ENTRY_POINT =
  /\/(engine\/parts|worker\/lazy)\/(?!terminal|scenes|uncommon)[\w-]+\.ts$|\/features\/(?!(terminal|inspector|map|pictures)\/(act-)?queries)[\w-]+\/([\w-]*queries|service)\.ts$/

const LISTED_FILE = /^import '(.+)'(?: \/\/ except (.+))?$/gm
const IMPORT = /^(import .* from )"(\..+)"/gm

const STUBS_CODE = `
import { lazyFunction, lazyPart } from ${PARTS}
const part = lazyPart('uncommon')
export const stubsOf = (file) => (index) => lazyFunction(() => part()[file], index)`

const fileOf = (specifier: string, importer: string): string => idOf(importedPath(specifier, importer))

const registrationOf = (files: readonly string[]): string =>
  [
    `import { registerPart } from ${PARTS}`,
    ...files.map((file, index) => `import file${index} from ${JSON.stringify(file + BACK)}`),
    `registerPart('uncommon', [${files.map((_, index) => `file${index}`).join(', ')}])`,
  ].join('\n')

async function halfOf(id: string, files: readonly string[], common: readonly string[]): Promise<string> {
  const file = id.replace(BACK, '')
  const { code } = await transformWithOxc(readFileSync(file, 'utf8'), file)
  const { front, back } = splitModule(code, file, common)
  // The backs are evaluated before the part is registered, so they call each other without stubs.
  if (id !== file)
    return back.replace(IMPORT, (statement, clause, specifier) =>
      files.includes(fileOf(specifier, file)) ? `${clause}"${specifier}${BACK}"` : statement,
    )
  return [
    `import { stubsOf } from ${JSON.stringify(STUBS)}`,
    `const $stub = /* @__PURE__ */ stubsOf(${files.indexOf(file)})`,
    front,
  ].join('\n')
}

export function uncommonPart(): Plugin {
  const lines = [...readFileSync(LIST, 'utf8').matchAll(LISTED_FILE)]
  const files = lines.map(([, specifier]) => fileOf(specifier!, LIST))
  return {
    name: 'kubefold-uncommon-part',
    enforce: 'pre',
    resolveId: { filter: { id: /stubs$/ }, handler: (id) => (id === STUBS ? id : undefined) },
    load(id) {
      if (id === STUBS) return STUBS_CODE
      if (id === LIST) return registrationOf(files)
      const line = lines[files.indexOf(id.replace(BACK, ''))]
      return line && halfOf(id, files, line[2]?.split(', ') ?? [])
    },
    transform: {
      filter: { id: LATER_ENTRY_POINT },
      handler: (code) => `import ${JSON.stringify(LIST)};${code}`,
    },
  }
}
