/**
 * Reads the YAML file of a CI system, of Task or of Ansible. They differ in their nesting but little in their fields, so one walk serves all: it collects
 * variables and working directories on its way down, and reads each field that holds shell code.
 */

import { nested } from '../../../shell/limits.ts'
import { spend } from '../../../std/budget.ts'
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import type { YamlNode } from '../../../std/yaml/node.ts'
import { join } from '../../model/files/paths.ts'
import { actionCommands } from './ci-actions.ts'
import { atNode, entriesOf, isScalar, itemsOf, nodeAt, readDocuments, scalarAt, scalarsAt } from './ci-nodes.ts'
import { defineVariables, fieldValue, matrixShells, withExpressions } from './ci-variables.ts'
import { mayAffectDeployment } from './commands.ts'
import { mayRecordBuild, readBuildAction } from './image-builds.ts'
import { inNewJob, mayHaveChangedAll, noteUnknownStep } from './jobs.ts'
import {
  type Call,
  copyOf,
  doubting,
  KNOWN_BY_INPUTS,
  MAY_BE_MEANT_TO_FAIL,
  ON_UNKNOWN_BRANCH,
  type Reading,
  unlessActive,
} from './reading.ts'
import { CHECKOUT, exists, textAt } from './repository.ts'
import { folderNamed } from './shell-builtins.ts'
import { isReadingAction } from './understood.ts'
import { noteNamedPaths, noteUnreadScript } from './unknown-steps.ts'
import { unknown } from './unknowns.ts'

/** The values of the variables of these names. */
export const GITHUB_ENV = '/github/env'
export const GITHUB_OUTPUT = '/github/output'

const SCRIPT_FIELD =
  /^(?:run|(?:before_|after[_-]|inline)?[sS]cript|bash|sh|(?:ansible\.builtin\.)?(?:shell|commands?)|cmds?|inline)$/

/** An orb of CircleCI, such as `helm/upgrade-helm-chart`, or a module of Ansible. Its value has the inputs. */
const ACTION_FIELD = /^[\w-]+\/[\w-]+$|^(?:\w+\.\w+\.)?(?:k8s|helm)$/

/** The walk of one document. */
interface Walk {
  readonly root: YamlNode
  readonly lines: readonly string[]
  /** The variables that the steps of a GitHub job have passed on to later ones. */
  readonly exported: Map<string, string>
  readonly isInJob: boolean
}

/** The code of a block scalar starts on the line after its `|`. */
function readCode(call: Call, { lines }: Walk, node: YamlNode): void {
  // A step of GitHub has a shell of its own, so it leaves nothing else behind for later ones.
  if (
    call.file.includes('/.github/') &&
    mayHaveChangedAll(call) &&
    !mayAffectDeployment(node.text) &&
    !mayRecordBuild(call.reading, node.text) &&
    !/GITHUB_(?:ENV|OUTPUT)|^[ \t]*["']?\$/m.test(node.text)
  )
    return
  const at = atNode(call, node)
  const isBlock = /^[|>]/.test(lines[at.line - 1]?.slice(node.column - 1) ?? '')
  call.reading.readers.script({ ...at, line: at.line + Number(isBlock) }, withExpressions(call, node.text))
}

/** The lines `name=value` that have been written to a file, which is then emptied. */
function takeSettings({ written }: Reading, file: string, prefix: string): readonly (readonly [string, string])[] {
  const text = (written.get(file) ?? []).map((output) => (output.type === 'text' ? output.text : '')).join('\n')
  written.delete(file)
  return [...text.matchAll(/^([\w-]+)=(.*)$/gm)].map(([, name, value]) => [prefix + name, value!])
}

/** Takes over what a step has written to `$GITHUB_ENV` and `$GITHUB_OUTPUT`. A variable that it may set in several ways is unknown. */
function collectExports(call: Call, { exported }: Walk, step: YamlNode): void {
  const { reading } = call
  // This action adds tags to the names of images, for a later step that builds them.
  if (reading.builds && scalarAt(step, 'uses')?.startsWith('docker/metadata-action'))
    exported.set(`steps.${scalarAt(step, 'id')}.outputs.tags`, fieldValue(call, scalarAt(step, 'with', 'images') ?? ''))
  const isConditional = nodeAt(step, 'if') !== undefined
  const settings = [
    ...takeSettings(reading, GITHUB_ENV, ''),
    ...takeSettings(reading, GITHUB_OUTPUT, `steps.${scalarAt(step, 'id')}.outputs.`),
  ]
  for (const [name, same] of groupBy(settings, ([key]) => key)) {
    const earlier = isConditional && exported.has(name) ? [exported.get(name)!] : []
    const values = unique([...earlier, ...same.map(([, value]) => value)])
    exported.set(name, values.length === 1 ? values[0]! : unknown(name))
  }
}

/** A reusable workflow or a composite action of this repository, with the inputs that the step gives it. */
function readLocalAction(call: Call, path: string, inputs: YamlNode | undefined): void {
  const { reading } = call
  const file = ['.', 'action.yml', 'action.yaml']
    .map((name) => join(join(CHECKOUT, path), name))
    .findLast((candidate) => exists(reading.repository, candidate))
  if (file === undefined) return noteUnknownStep(call)
  const shell = copyOf(call.shell)
  for (const name of shell.variables.keys()) if (name.startsWith('inputs.')) shell.variables.delete(name)
  for (const [name, value] of entriesOf(inputs)) shell.variables.set(`inputs.${name}`, fieldValue(call, value.text))
  // The steps of an action belong to the job that uses it, while a workflow has jobs of its own.
  const isInJob = /\/action\.ya?ml$/.test(file)
  const text = textAt(reading.repository, file)
  if (isInJob && !/\busing: *["']?composite/.test(text)) noteUnknownStep(call)
  unlessActive(reading, file, () => readCiFile({ ...call, shell, file }, text, { isInJob }))
}

function readAction(call: Call, action: string, step: YamlNode, inputs: YamlNode | undefined): void {
  if (action.startsWith('./')) return readLocalAction(atNode(call, step), action, inputs)
  const values = entriesOf(inputs).map(([name, value]) => {
    const text = value.kind === 'mapping' ? unknown(name) : scalarsAt(value).join('\n')
    const isCode = /^(?:command|exec|run|args)$/.test(name)
    return [
      name.toLowerCase().replace(/[-_]/g, ''),
      (isCode ? withExpressions : fieldValue)(call, text).trim(),
    ] as const
  })
  const at = doubting(atNode(call, step), KNOWN_BY_INPUTS)
  readBuildAction(at, action, new Map(values))
  for (const command of actionCommands(action, new Map(values)))
    if (typeof command === 'string') call.reading.readers.script(at, command)
    else call.reading.readers.command({ ...at, words: command })
}

/** A step of Cloud Build is an image with arguments. */
function readContainerStep(call: Call, step: YamlNode): void {
  const program = scalarAt(step, 'entrypoint') ?? scalarAt(step, 'name')!
  const args = scalarsAt(step, 'args')
  const isShell = /sh$/.test(program)
  const words = args.map((word) => (isShell ? word.replaceAll('$$', '$') : fieldValue(call, word)))
  call.reading.readers.command({ ...atNode(call, step), words: [program, ...words] })
}

const FOLDER_FIELDS = ['defaults.run.working-directory', 'working-directory', 'workingDirectory', 'working_directory']

function enterFolder(call: Call, node: YamlNode): void {
  const path = FOLDER_FIELDS.map((field) => scalarAt(node, ...field.split('.'))).findLast(Boolean)
  const below = scalarAt(node, 'dir')
  if (path)
    call.shell.folder = folderNamed({ ...call, shell: { ...call.shell, folder: CHECKOUT } }, fieldValue(call, path))
  if (below) call.shell.folder = folderNamed(call, fieldValue(call, below))
}

/** The entries of a GitLab job, after those of the jobs that it extends. */
function withExtended(call: Call, walk: Walk, job: YamlNode): readonly YamlNode[] {
  const parents = scalarsAt(job, 'extends').flatMap((name) => {
    const parent = nodeAt(walk.root, name)
    spend(call.reading.repository.budget)
    return (parent && unlessActive(call.reading, `extends ${name}`, () => withExtended(call, walk, parent))) ?? []
  })
  return [...parents, job]
}

/** The outermost mapping with one of these fields is a job. */
const JOB_FIELDS = ['steps', 'script', 'cmds', 'uses', 'extends', 'hosts']

/** The lists whose items run one after the other. */
const STEPS_FIELD = /^(?:steps|(?:pre_)?tasks|roles|deps|pre-steps)$/

/** Whether a step is code or a local action, which are read. */
function isReadStep(step: YamlNode, isInCode: boolean): boolean {
  if (isInCode && step.kind !== 'mapping') return true
  const action = scalarAt(step, 'uses')
  if (action !== undefined) return action.startsWith('./')
  return entriesOf(step).some(([key]) => SCRIPT_FIELD.test(key) || key === 'args')
}

/** Whether a step runs steps that are defined elsewhere, such as a task, a role or a template, or brings in files that were not read. */
function hasUnreadContent({ root }: Walk, step: YamlNode): boolean {
  if (isScalar(step)) return !/^(?:checkout|setup_remote_docker)$/.test(step.text) && !ACTION_FIELD.test(step.text)
  const action = scalarAt(step, 'uses') ?? ''
  const bringsFiles =
    /download-artifact/.test(action) || (/checkout/.test(action) && nodeAt(step, 'with', 'repository'))
  // A task with a version is a packaged step of Azure Pipelines, and is treated like an action.
  const isCall = ([key, value]: readonly [string, YamlNode]): boolean =>
    (/^(?:task|role|template|attach_workspace)$|(?:include|import)_/.test(key) && !/@\d+$/.test(value.text)) ||
    nodeAt(root, 'commands', key) !== undefined
  return Boolean(bringsFiles) || entriesOf(step).some(isCall)
}

function argumentsOf(call: Call, node: YamlNode): readonly string[] {
  spend(call.reading.repository.budget, 0.25)
  if (isScalar(node)) return [fieldValue(call, node.text)]
  const inputs = entriesOf(node).flatMap(([key, value]) =>
    /^(?:(?:cluster[-_])?name|namespace|displayName|id|if|uses)$/.test(key) ? [] : value,
  )
  const children = node.kind === 'sequence' ? itemsOf(node) : inputs
  return nested(call.reading.stack, () => children.flatMap((child) => argumentsOf(call, child)))
}

function noteUnreadStep(call: Call, walk: Walk, step: YamlNode): void {
  const action = (scalarAt(step, 'uses') ?? scalarAt(step, 'task'))?.split('@')[0] ?? ''
  if (hasUnreadContent(walk, step)) noteUnreadScript(call, action)
  else if (!isReadingAction(action)) noteNamedPaths(call, action, argumentsOf(call, step))
}

/** A condition on the event says when a job runs. One on a variable may exclude the values with which its commands are read. */
const DEPENDS_ON_VARIABLE = /\b(?:matrix|env|vars|inputs|parameters|variables|steps|needs)[.[]/

const TOLERANCE_FIELDS = ['continue-on-error', 'continueOnError', 'allow_failure', 'ignore_error', 'ignore_errors']

function withConditions(call: Call, node: YamlNode): Call {
  const isOnBranch = DEPENDS_ON_VARIABLE.test(scalarAt(node, 'if') ?? scalarAt(node, 'condition') ?? '')
  const mayFail = TOLERANCE_FIELDS.some((field) => (scalarAt(node, field) ?? 'false') !== 'false')
  const onBranch = isOnBranch ? doubting(call, ON_UNKNOWN_BRANCH) : call
  return mayFail ? doubting(onBranch, MAY_BE_MEANT_TO_FAIL) : onBranch
}

/** These fields run before the code beside them, wherever they stand. */
const runsFirst = ([key]: readonly [string, YamlNode]): number =>
  Number(['default', 'before_script', 'deps'].includes(key))

function readMapping(call: Call, walk: Walk, node: YamlNode): void {
  const isJob = !walk.isInJob && JOB_FIELDS.some((field) => nodeAt(node, field))
  const conditional = withConditions(call, node)
  if (isJob) readFields(inNewJob(conditional), { ...walk, isInJob: true }, node)
  else readFields(conditional, walk, node)
}

/** Reads an action, a task, a plugin or a container that the mapping names. */
function readStep(call: Call, node: YamlNode): void {
  const action = scalarAt(node, 'uses') ?? scalarAt(node, 'task') ?? scalarAt(node, 'pipe') ?? scalarAt(node, 'image')
  const inputs = ['with', 'inputs', 'settings', 'variables'].map((name) => nodeAt(node, name)).find(Boolean)
  if (action !== undefined && (inputs || action.startsWith('./'))) readAction(call, action, node, inputs)
  if (scalarAt(node, 'name') !== undefined && nodeAt(node, 'args')) readContainerStep(call, node)
}

function readFields(call: Call, walk: Walk, node: YamlNode): void {
  const { shell } = call
  const layers = withExtended(call, walk, node)
  // A job that is defined in another file may have a `before_script`.
  if (scalarsAt(node, 'extends').some((name) => !nodeAt(walk.root, name))) noteUnknownStep(atNode(call, node))
  for (const [name, value] of walk.exported) shell.variables.set(name, value)
  for (const layer of layers) defineVariables(call, layer)
  enterFolder(call, node)
  readStep(call, node)
  for (const [key, value] of [...new Map(layers.flatMap(entriesOf))].toSorted((a, b) => runsFirst(b) - runsFirst(a))) {
    const isCode = SCRIPT_FIELD.test(key)
    const hasSteps = isCode || STEPS_FIELD.test(key)
    if (ACTION_FIELD.test(key)) readAction(call, key, value, value)
    if (!/^(?:env|environment|variables|vars|on|strategy)$/.test(key))
      readNode(call, key === 'steps' ? { ...walk, exported: new Map() } : walk, value, { isCode, hasSteps })
  }
  collectExports(call, walk, node)
}

function readItems(call: Call, walk: Walk, list: YamlNode, { isCode = false, hasSteps = false }): void {
  for (const item of itemsOf(list)) {
    const { commands } = call.reading
    const before = commands.length
    readNode(call, walk, item, { isCode })
    // An action that deploys the files which it names has been read as a command.
    if (hasSteps && commands.length === before && !isReadStep(item, isCode))
      noteUnreadStep(atNode(call, item), walk, item)
  }
}

/** The commands of one list, and the lists of one job, share a shell. */
function readNode(call: Call, walk: Walk, node: YamlNode, { isCode = false, hasSteps = false } = {}): void {
  const { budget } = call.reading.repository
  spend(budget, 0.25)
  if (node.kind === 'sequence') readItems(call, walk, node, { isCode, hasSteps })
  else if (isScalar(node)) {
    if (isCode) readCode(call, walk, node)
  } else {
    const shells = matrixShells(call, node)
    spend(budget, (call.shell.variables.size + node.children.length) / 8)
    for (const shell of shells.length > 0 ? shells : [copyOf(call.shell)])
      nested(call.reading.stack, () => readMapping({ ...call, shell }, walk, node))
  }
}

export function readCiFile(call: Call, text: string, { isInJob = false } = {}): void {
  const lines = text.split('\n')
  readDocuments(call, text, (inDocument, root) =>
    readNode(inDocument, { root, lines, exported: new Map(), isInJob }, root),
  )
}
