/**
 * A plugin for the site's worker that makes a part (engine/std/part.ts) of the files that lazy/uncommon.ts lists. An
 * import of their functions gets stand-ins, which throw `MissingPart` until the part is loaded. Any other import is left
 * as it is, and loads the file with its importer.
 */
import { readFileSync } from 'node:fs'
import { posix, resolve, sep } from 'node:path'
import type { Plugin } from 'vite'
import { importedPath } from './imported-path.js'

const idOf = (path: string): string => resolve(path).split(sep).join('/')

const LIST = idOf('lessons/site/session/worker/lazy/uncommon.ts')
const PARTS = JSON.stringify(idOf('engine/std/part.ts'))
const STAND_IN = '\0stand-in:'

/**
 * The parts and jobs that are not in the first download. They load this part first, so their code never meets a stand-in
 * that throws: some of it runs when it is evaluated, catches every error, or is never retried. The queries of the map and
 * the pictures do none of these, and a lesson may open with them.
 */
const LATER_ENTRY_POINT =
  /\/(engine\/parts|worker\/lazy)\/(?!terminal|scenes|uncommon)[\w-]+\.ts$|\/features\/(?!(terminal|inspector|map|pictures)\/queries)[\w-]+\/([\w-]*queries|service)\.ts$/

const LISTED_FILE = /^import '(.+)'$/gm
/** `export function name` and `export const name = (…) =>`, whose parameters may have a type before them. */
const EXPORTED_FUNCTION = /^export (?:function\*? |const (?=\w+(?:: [^=\n]+)? = [<(]))(\w+)/gm
const IMPORT = /^(?:import|export) (\{[^}]*\}|\*.*) from '(.+)'$/gm

const matchesIn = (file: string, pattern: RegExp): readonly RegExpExecArray[] => [
  ...readFileSync(file, 'utf8').matchAll(pattern),
]

const fileOf = (specifier: string, importer: string): string => idOf(importedPath(specifier, importer))

const functionsOf = (file: string): readonly string[] => matchesIn(file, EXPORTED_FUNCTION).map(([, name]) => name!)

/** The values that a file imports from a module. A namespace has the name `*`. */
const importedNames = (importer: string, specifier: string): readonly string[] =>
  matchesIn(importer, IMPORT)
    .filter(([, , from]) => from === specifier)
    .flatMap(([, clause]) => clause!.replace(/[{}]/g, '').split(','))
    .map((item) => item.trim().split(' ')[0]!)
    .filter((name) => name !== '' && name !== 'type')

function standInFor(file: string, index: number): string {
  const standIns = functionsOf(file).map(
    (name) => `export const ${name} = /* @__PURE__ */ lazyFunction($file, '${name}')`,
  )
  return [
    `import { lazyFunction, lazyPart } from ${PARTS}`,
    `const $part = lazyPart('uncommon')`,
    `const $file = () => $part()[${index}]`,
    ...standIns,
  ].join('\n')
}

const registrationOf = (files: readonly string[]): string =>
  [
    `import { registerPart } from ${PARTS}`,
    ...files.map((file, index) => `import * as file${index} from ${JSON.stringify(file)}`),
    `registerPart('uncommon', [${files.map((_, index) => `file${index}`).join(', ')}])`,
  ].join('\n')

export function uncommonPart(): Plugin {
  const files = matchesIn(LIST, LISTED_FILE).map(([, specifier]) => fileOf(specifier!, LIST))
  const names = files.map((file) => posix.basename(file))
  return {
    name: 'kubefold-uncommon-part',
    enforce: 'pre',
    resolveId: {
      // The filter only saves calls: nearly all imports are of other files.
      filter: { id: new RegExp(`^[.#].*/(${names.join('|')})$`) },
      handler(specifier, importer = '') {
        const file = fileOf(specifier, importer)
        if (!files.includes(file) || files.includes(importer)) return undefined
        const imported = importedNames(importer, specifier)
        const functions = functionsOf(file)
        const needsOnlyFunctions = imported.length > 0 && imported.every((name) => functions.includes(name))
        return needsOnlyFunctions ? STAND_IN + files.indexOf(file) : undefined
      },
    },
    load: {
      filter: { id: /stand-in:\d+$|\/uncommon\.ts$/ },
      handler(id) {
        if (!id.startsWith(STAND_IN)) return id === LIST ? registrationOf(files) : undefined
        const index = Number(id.slice(STAND_IN.length))
        return standInFor(files[index]!, index)
      },
    },
    transform: {
      filter: { id: LATER_ENTRY_POINT },
      handler: (code) => `import ${JSON.stringify(LIST)};${code}`,
    },
  }
}
