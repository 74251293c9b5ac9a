/** Finds mutable state at the top level of a module, by its syntax. */
import { type ESTree, Visitor } from 'vite'

const COLLECTIONS = ['Map', 'Set', 'WeakMap', 'WeakSet']
/** An inferred type, or the type of a mutable collection. */
const WRITABLE_TYPE = /^$|^(Weak)?(Map|Set)</
const MUTATORS = ['add', 'clear', 'delete', 'pop', 'push', 'set', 'shift', 'splice', 'unshift']

type Expression = ESTree.Node | null | undefined

const unwrap = (node: Expression): Expression =>
  node?.type === 'TSAsExpression' || node?.type === 'TSSatisfiesExpression' || node?.type === 'ParenthesizedExpression'
    ? unwrap(node.expression)
    : node

function topLevelVariables({ body }: ESTree.Program) {
  return body
    .map((statement) => (statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement))
    .flatMap((node) =>
      node?.type === 'VariableDeclaration'
        ? node.declarations.map((variable) => ({ id: variable.id, init: unwrap(variable.init), kind: node.kind }))
        : [],
    )
}

const isCollection = (node: Expression): node is ESTree.NewExpression =>
  node?.type === 'NewExpression' && node.callee.type === 'Identifier' && COLLECTIONS.includes(node.callee.name)

/** An immediately invoked function that keeps a variable alive for the function that it returns. */
function hidesVariable(node: Expression): boolean {
  if (node?.type !== 'CallExpression') return false
  const callee = unwrap(node.callee)
  if (callee?.type !== 'ArrowFunctionExpression' || callee.body.type !== 'BlockStatement') return false
  const { body } = callee.body
  return (
    body.some((statement) => statement.type === 'VariableDeclaration' && statement.kind !== 'const') &&
    body.some((statement) => statement.type === 'ReturnStatement' && statement.argument?.type.includes('Function'))
  )
}

const rootOf = (node: Expression): string | undefined =>
  node?.type === 'MemberExpression' ? rootOf(node.object) : node?.type === 'Identifier' ? node.name : undefined

/** The variables that functions write into, as in `name.field = value` or `name.push(value)`. */
function mutatedNames(program: ESTree.Program): ReadonlySet<string | undefined> {
  const names = new Set<string | undefined>()
  let depth = 0
  const enter = () => void depth++
  const exit = () => void depth--
  const write = (node: Expression) => void (depth > 0 && node?.type === 'MemberExpression' && names.add(rootOf(node)))
  new Visitor({
    FunctionDeclaration: enter,
    'FunctionDeclaration:exit': exit,
    ArrowFunctionExpression: enter,
    'ArrowFunctionExpression:exit': exit,
    AssignmentExpression: ({ left }) => write(left),
    UpdateExpression: ({ argument }) => write(argument),
    CallExpression: ({ callee }) => {
      const method = callee.type === 'MemberExpression' && callee.property.type === 'Identifier' && callee.property.name
      if (method && MUTATORS.includes(method)) write(callee)
    },
  }).visit(program)
  return names
}

/** The names of the top-level variables that are reassignable, start as an empty writable collection, or are mutated. */
export function mutableHolders(program: ESTree.Program, text: string): readonly string[] {
  const mutated = mutatedNames(program)
  return topLevelVariables(program).flatMap(({ id, init, kind }) => {
    const [name = '', type = ''] = text.slice(id.start, id.end).split(': ')
    const isEmptyCollection = isCollection(init) && init.arguments.length === 0 && WRITABLE_TYPE.test(type)
    const isContainer = isCollection(init) || init?.type === 'ObjectExpression' || init?.type === 'ArrayExpression'
    return kind !== 'const' || isEmptyCollection || hidesVariable(init) || (isContainer && mutated.has(name))
      ? [name]
      : []
  })
}
