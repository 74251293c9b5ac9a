/**
 * Splits a module in two, so that its functions can be downloaded later than the tables that name them.
 *
 * The front has the same exports as the module. It keeps the exported values, such as a controller with its watches, and
 * what is needed to evaluate them. Any other function that it names is a stub. The back has the remaining declarations.
 * No value exists twice.
 */
import { type ESTree, parseAst } from 'vite'

interface Declaration {
  readonly names: readonly string[]
  readonly node: ESTree.Node
  readonly isExported: boolean
  /** The body, if this declares a function. */
  readonly body: unknown
}

interface Halves {
  /** It calls `$stub(index)`, which the caller must declare. */
  readonly front: string
  /** Its default export lists the functions by those indexes. */
  readonly back: string
}

const isFunction = (node: ESTree.Node): node is ESTree.Function | ESTree.ArrowFunctionExpression =>
  /Function/.test(node.type)

function nodesIn(tree: unknown, isSkipped?: (node: ESTree.Node) => boolean): readonly ESTree.Node[] {
  if (typeof tree !== 'object' || tree === null || isSkipped?.(tree as ESTree.Node)) return []
  return [tree as ESTree.Node, ...Object.values(tree).flatMap((child) => nodesIn(child, isSkipped))]
}

/** This includes the names of properties and of local variables, which at worst keeps too much in the front. */
const namesIn = (tree: unknown): readonly string[] =>
  nodesIn(tree).flatMap((node) => (node.type === 'Identifier' ? node.name : []))

/** The functions that are called when this code is evaluated. */
const calleesIn = (tree: unknown): readonly string[] =>
  nodesIn(tree, isFunction).flatMap((node) =>
    node.type === 'CallExpression' && node.callee.type === 'Identifier' ? node.callee.name : [],
  )

function declarationOf(statement: ESTree.Node): Declaration {
  const node = (statement.type === 'ExportNamedDeclaration' && statement.declaration) || statement
  const common = { node, isExported: node !== statement, body: undefined }
  if (node.type === 'FunctionDeclaration') return { ...common, names: namesIn(node.id), body: node.body }
  if (node.type === 'ClassDeclaration') return { ...common, names: namesIn(node.id) }
  if (node.type !== 'VariableDeclaration') return { ...common, names: [] }
  const names = node.declarations.flatMap(({ id }) => namesIn(id))
  const { init } = node.declarations[0]!
  return { ...common, names: [...new Set(names)], body: init && isFunction(init) ? init.body : undefined }
}

function keptInFront(all: readonly Declaration[], common: readonly string[]): ReadonlySet<Declaration> {
  const kept = new Set(all.filter(({ names, isExported, body }) => names.length === 0 || (isExported && !body)))
  const commonFunctions = all.filter(({ names }) => names.some((name) => common.includes(name)))
  for (const declaration of commonFunctions) kept.add(declaration)
  for (const declaration of kept) {
    const { node, body } = declaration
    const named = namesIn(node)
    const called = commonFunctions.includes(declaration) ? [] : calleesIn(body ?? node)
    for (const other of all)
      if (other.names.some((name) => (other.body ? called : named).includes(name))) kept.add(other)
  }
  return kept
}

/** `code` is JavaScript, and `frontId` is the specifier by which the back imports the front. The functions in `common` stay in the front. */
export function splitModule(code: string, frontId: string, common: readonly string[]): Halves {
  const { body } = parseAst(code)
  const textOf = ({ start, end }: ESTree.Node): string => code.slice(start, end)
  const exported = ({ node, names }: Declaration): string =>
    names.length > 0 ? `export ${textOf(node)}` : textOf(node)
  const imports = body.filter((node) => node.type === 'ImportDeclaration')
  const all = body.filter(({ type }) => type !== 'ImportDeclaration').map(declarationOf)
  const unknown = common.find((name) => !all.some(({ names }) => names.includes(name)))
  if (unknown) throw new Error(`${frontId} has no function ${unknown}. Correct its line in lazy/uncommon.ts.`)
  const keptSet = keptInFront(all, common)
  const kept = all.filter((declaration) => keptSet.has(declaration))
  const moved = all.filter((declaration) => !keptSet.has(declaration))
  const used = new Set(kept.flatMap(({ node }) => namesIn(node)))
  const stubs = moved.flatMap(({ names, isExported }) => names.filter((name) => isExported || used.has(name)))
  const front = [
    ...imports.filter(({ specifiers }) => specifiers.some(({ local }) => used.has(local.name))).map(textOf),
    ...stubs.map((name, index) => `export const ${name} = /* @__PURE__ */ $stub(${index})`),
    ...kept.map(exported),
  ]
  const back = [
    ...imports.map(textOf),
    `import { ${kept.flatMap(({ names }) => names).join(', ')} } from ${JSON.stringify(frontId)}`,
    `export * from ${JSON.stringify(frontId)}`,
    ...moved.map(exported),
    `export default [${stubs.join(', ')}]`,
  ]
  return { front: front.join('\n'), back: back.join('\n') }
}
