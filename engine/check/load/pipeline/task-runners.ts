/** Finds the shell code in justfiles, `package.json`, Jenkinsfiles and Windows scripts. */

import { spend } from '../../../std/budget.ts'
import { join, parentOf } from '../../model/files/paths.ts'
import { atNode, entriesOf, nodeAt, readDocuments } from './ci-nodes.ts'
import { inNewJob, noteUnknownStep } from './jobs.ts'
import { type Call, copyOf, unlessActive } from './reading.ts'
import { CHECKOUT } from './repository.ts'
import { logicalLines, withoutReassignments } from './shell-syntax.ts'
import { overridable, unknown, unlessCredential } from './unknowns.ts'

const readCode = (call: Call, line: number, text: string): unknown =>
  call.reading.readers.script({ ...call, line, shell: copyOf(call.shell) }, text)

export function readPackageScripts(outer: Call, text: string): void {
  readDocuments(outer, text, (call, root) => {
    for (const [name, script] of entriesOf(nodeAt(root, 'scripts'))) {
      const job = inNewJob(call)
      const before = nodeAt(root, 'scripts', `pre${name}`)
      if (before) readCode(job, atNode(call, before).line, before.text)
      readCode(job, atNode(call, script).line, script.text)
    }
  })
}

/** A string, a variable, or `env("NAME", "default")`, joined by `+` and `/`. */
function justValue({ shell, reading }: Call, expression: string): string {
  const tokens = expression.match(/"[^"]*"|'[^']*'|`[^`]*`|[\w-]+(?:\([^()]*\))?|\S/g) ?? []
  const values = tokens.map((token) => {
    const [, name = '', fallback] = /^env\w*\(['"](\w+)['"], ?['"]([^'"]*)['"]\)$/.exec(token) ?? []
    if (fallback !== undefined) return overridable(name, fallback)
    if (/^(?:justfile|source)_dir/.test(token)) return shell.folder
    if (/^['"]/.test(token)) return token.slice(1, -1)
    if (token === '+' || token === '/') return token.replace('+', '')
    return unlessCredential(token, shell.variables.get(token) ?? unknown(token.slice(0, 60)))
  })
  spend(reading.repository.budget, values.join('').length / 16)
  return tokens[0] === 'if' ? unknown('if') : values.join('')
}

interface JustRecipe {
  readonly header: string
  readonly body: string
  readonly line: number
}

/** A recipe with a first line `#!` is one script. In any other, each line has a shell of its own. */
function readJustRecipe(
  outer: Call,
  recipes: readonly JustRecipe[],
  { header, body, line }: JustRecipe,
  done = new Set<string>(),
): void {
  const call = { ...outer, line, shell: copyOf(outer.shell) }
  for (const name of /: +([^#]*)/.exec(header)?.[1]?.match(/\S+/g) ?? []) {
    spend(call.reading.repository.budget, 1 + recipes.length / 16)
    // Those after `&&` run after the recipe, and just runs each only once.
    if (name === '&&') break
    if (done.has(name)) continue
    done.add(name)
    // A dependency with arguments, or from another file, is not followed.
    const needed = recipes.find((recipe) => recipe.header.replace(/^@/, '').startsWith(`${name}:`))
    if (needed) unlessActive(call.reading, `just ${name}`, () => readJustRecipe(outer, recipes, needed, done))
    else noteUnknownStep({ ...call, line: line - 1 })
  }
  const parameters = header.replace(/^\S+/, '').split(/:(?: |$)/)[0]!
  for (const [, name = '', fallback] of parameters.matchAll(/([\w-]+)(?:=("[^"]*"|'[^']*'|[\w-]+))?/g))
    call.shell.variables.set(name, (fallback && overridable(name, justValue(outer, fallback))) || unknown(name))
  const indentation = /^[ \t]*/.exec(body)![0]
  const code = body
    .replace(/\{\{(.{1,200}?)\}\}/g, (_, expression) => justValue(call, expression))
    .replace(/^[ \t]+/gm, (blanks) => blanks.replace(indentation, ''))
    .replace(/(?<!\\\n)^[@-]+/gm, '')
  const parts = code.startsWith('#!') ? [{ offset: 0, text: code }] : logicalLines(code)
  for (const { offset, text } of parts) readCode(call, call.line + offset, text)
}

export function readJustfile(call: Call, text: string): void {
  for (const [, name = '', expression = ''] of text.matchAll(/^(?:export )?([\w-]+) *:= *(.*)$/gm))
    call.shell.variables.set(name, overridable(name, justValue(call, expression.replace(/ #.*/, ''))))
  const recipes: JustRecipe[] = []
  let line = 1
  for (const block of text.split(/\n(?=\S)/)) {
    const [header = '', ...body] = block.split('\n')
    if (/^@?[\w-].*:(?!=)/.test(header)) recipes.push({ header, body: body.join('\n'), line: line + 1 })
    line += body.length + 1
  }
  for (const recipe of recipes) readJustRecipe(inNewJob(call), recipes, recipe)
}

const GROOVY_STRING = /'''([\s\S]*?)'''|"""([\s\S]*?)"""|'((?:[^'\\\n]|\\.)*)'|"((?:[^"\\\n]|\\.)*)"/
const JENKINS_STEP = new RegExp(
  String.raw`^[ \t]*//.*|\b(sh|bat|powershell|dir|[\w.]{1,80} ?=) ?\(? ?(?:script: ?)?(?:${GROOVY_STRING.source})`,
  'gm',
)

/** Groovy replaces `${env.NAME}` in double quotes. The shell reader knows the same variables, so that is left to it. */
const asShellCode = (text: string): string =>
  text
    .replace(/(?<!\\)\$\{(?:env\.|params\.)?([^{}]{1,200})\}/g, (_, name) =>
      /^\w+$/.test(name) ? `\${${name}}` : unknown(name),
    )
    .replace(/\\([$"\\])/g, '$1')

function groovyValue({ shell, reading }: Call, code: string): string {
  const value = asShellCode(code).replace(/\$\{?(\w+)\}?/g, (_, name) =>
    unlessCredential(name, shell.variables.get(name) ?? unknown(name)),
  )
  spend(reading.repository.budget, value.length / 16)
  return value
}

/** `step` is the name of a step, or the start of an assignment. */
function readJenkinsStep(call: Call, step: string, code: string): void {
  const { shell } = call
  const name = step.replace(/^env\.| ?=$/g, '')
  if (step.endsWith('=')) shell.variables.set(name, shell.variables.has(name) ? unknown(name) : groovyValue(call, code))
  // The end of a `dir` block is not looked for. A path that is not in that folder is tried from the root.
  else if (step === 'dir') shell.folder = join(CHECKOUT, groovyValue(call, code))
  else readCode(call, call.line, code.replace(/^[ \t]+/gm, ''))
}

export function readJenkinsfile(call: Call, text: string): void {
  let line = 1
  let counted = 0
  for (const match of text.matchAll(JENKINS_STEP)) {
    const [whole, step, block, template, single, double] = match
    const end = match.index + whole.length
    line += text.slice(counted, match.index).split('\n').length - 1
    counted = match.index
    const rest = /^\s*\+/.test(text.slice(end, end + 20)) ? unknown('rest') : ''
    const code = block ?? single ?? asShellCode(template ?? double ?? '')
    if (step !== undefined) readJenkinsStep({ ...call, line }, step, code + rest)
  }
}

/** The commands of PowerShell and cmd.exe are close enough to those of a POSIX shell, line by line. */
export function readWindowsScript(call: Call, text: string): void {
  const code = text
    .replaceAll('\\', '/')
    .replace(/[`^]\n/g, '\\\n')
    .replace(/\$PSScriptRoot|%~dp0/gi, `${parentOf(call.file)}/`)
    .replace(/%(\w+)%|\$env:(\w+)/g, (_, a, b) => `\${${a ?? b}}`)
    .replace(/^[ \t]*(?:\$|set )(\w+) ?= ?/gim, '$1=')
    .replace(/^[ \t]*(?:rem\b|::).*/gim, '')
    .replace(/^[ \t]*(?:& |@)/gm, '')
  for (const { offset, text: line } of logicalLines(withoutReassignments(code)))
    if (!/^\s*(?:exit|return|break|continue)\b/.test(line))
      call.reading.readers.script({ ...call, line: offset + 1 }, line)
}
