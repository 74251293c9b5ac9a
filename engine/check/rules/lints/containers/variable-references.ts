/** Lints for a reference to a variable that nothing expands: `${NAME}` without a shell, and a `$(NAME)` that the kubelet leaves as it is. */

import { wordsOfName } from '../../../../links/values/setting-names.ts'
import { mayBeInterpreted } from '../../../../links/values/shell.ts'
import {
  kubeletReferencesIn,
  looksLikeVariable,
  shellReferencesIn,
} from '../../../../links/values/variable-references.ts'
import { closestName } from '../../../../std/did-you-mean.ts'
import { HOOKS, PROBES, type ReceivedCommand } from '../../../deploy/container/commands.ts'
import type { ReceivedContainer } from '../../../deploy/container/received-container.ts'
import { unseen } from '../../../findings/doubts.ts'
import { SELF_EXPANDING_PROGRAMS } from '../../../knowledge/self-expanding-programs.ts'
import type { OptionalDoubt } from '../../../model/findings/doubt.ts'
import { builtInKindOf } from '../../../model/objects/identity.ts'
import type { Lints } from '../input/lint.ts'
import {
  allTextsOf,
  type ContainerContext,
  type ContainerProblem,
  checkContainers,
  commandText,
  type Detector,
  type Setting,
  variableSettingsOf,
  wordSettingsOf,
} from './container-check.ts'

/** The container runtime or the image sets these, so a process has them, but the kubelet does not. */
const SET_BY_RUNTIME = /^(?:HOSTNAME|HOME|PATH|LD_LIBRARY_PATH|PYTHONPATH)$/

/** The kubelet defines these for each Service of the namespace. */
const SERVICE_VARIABLE = /_SERVICE_(?:HOST|PORT)|_PORT_\d+_(?:TCP|UDP)/

const isDefined = ({ variables }: ReceivedContainer, name: string): boolean =>
  variables.has(name) || SET_BY_RUNTIME.test(name) || SERVICE_VARIABLE.test(name)

/** `REGION: ${REGION}` and `image: ${IMAGE}` show that a tool such as envsubst fills in the manifest before it is applied. */
const isTemplate = (containers: readonly ReceivedContainer[]): boolean =>
  containers.some(
    (received) =>
      received.container.image?.endsWith(':placeholder') ||
      [...received.variables].some(([variable, { text }]) =>
        shellReferencesIn(text).some(({ name }) => !SET_BY_RUNTIME.test(name) && name === variable),
      ),
  )

function expandsItself(received: ReceivedContainer): boolean {
  const { container, variables, commands } = received
  const signs = [
    container.image ?? '',
    ...[...variables].flatMap(([name, { text }]) => (text.startsWith('jdbc:') ? [name, text] : name)),
    ...commands[0].words.map(({ text }) => text),
  ]
  return SELF_EXPANDING_PROGRAMS.some(({ sign }) => signs.some((text) => sign.test(text)))
}

/** The words of a name whose value is a command, a template or a whole configuration, which something evaluates later. */
const EVALUATED_LATER =
  /\b(?:opts|options|args|arguments|flags|params|cmd|commands?|script|exec|eval|config|conf|template|tpl|format|pattern|regexp?|expr|query|replacement|prompt|ps1)\b/

/** Text with blanks may be a script or a sentence. */
const isPlainValue = ({ name, value }: Setting): boolean =>
  !/\s/.test(value.text.trim()) && !EVALUATED_LATER.test(wordsOfName(name).replace(/\bconfig (?:file|path)\b/, ''))

const doubtAboutLogin = ({ words }: ReceivedCommand): OptionalDoubt =>
  /(?:^|\/)(?:pg_isready|mysqladmin|mariadb-admin)$/.test(words[0]?.text ?? '') &&
  unseen('the program reports that the server is up even for a wrong user or password')

const doubtAboutProgram = (command: ReceivedCommand): OptionalDoubt =>
  /\.sh$/.test(command.words[0]!.text) ? unseen('the script may evaluate its arguments') : doubtAboutLogin(command)

/** Most images do not set these, and then a reference to the former value only adds a directory that does not exist. */
const doubtAboutSearchPath = (name: string): OptionalDoubt =>
  /^(?:LD_LIBRARY_PATH|PYTHONPATH)$/.test(name) && unseen(`the image may not set ${name}`)

function fixInCommand({ role }: ReceivedCommand, { container }: ReceivedContainer, name: string): string {
  const hasLiteralValue = container.env?.some((variable) => variable.name === name && !variable.valueFrom)
  const kubeletExpands = role === 'main' ? !SET_BY_RUNTIME.test(name) : role.endsWith('Probe') && hasLiteralValue
  return kubeletExpands
    ? `Write $(${name}), which the kubelet expands.`
    : 'Run the command through a shell: [sh, -c, "COMMAND"].'
}

function shellReferencesInCommand(received: ReceivedContainer, command: ReceivedCommand): readonly ContainerProblem[] {
  if (mayBeInterpreted(command) || (command.role === 'main' && expandsItself(received))) return []
  return wordSettingsOf(received, command).flatMap(({ name: flag, value, subject }) => {
    const isScript =
      /\s/.test(value.written!.trim()) || /\b(?:cmd|command|exec|template|format)\b/.test(wordsOfName(flag))
    const references = isScript ? [] : shellReferencesIn(value.written!)
    const defined = references.find(({ name }) => isDefined(received, name))
    // In `pa$SWORD`, the name is more likely a part of a password, which no message may show.
    const unknown = /\w\$[A-Z_]/.test(value.written!) ? undefined : references[0]
    const reference = defined ?? (received.hasUnknownVariables ? unknown : undefined)
    if (!reference) return []
    return {
      at: value,
      message: `${subject} has ${reference.text}, but no shell runs to expand it`,
      fix: fixInCommand(command, received, reference.name),
      doubt: defined ? doubtAboutProgram(command) : unseen('the container may not have that variable'),
    }
  })
}

const evaluatesVariables = (received: ReceivedContainer): boolean =>
  expandsItself(received) || allTextsOf(received).some((text) => /\b(?:eval|envsubst)\b/.test(text))

function referenceInVariable(received: ReceivedContainer, setting: Setting): ContainerProblem | undefined {
  const { value, subject } = setting
  const text = value.written ?? value.textWithoutSecrets
  const references = [...shellReferencesIn(text), ...(value.source ? kubeletReferencesIn(text) : [])]
  const reference = references.find(({ name }) => isDefined(received, name))
  if (!reference || !isPlainValue(setting)) return undefined
  const { name } = reference
  const isSearchPath = name === setting.name && SET_BY_RUNTIME.test(name)
  if (!isSearchPath && evaluatesVariables(received)) return undefined
  const problem = { at: value, message: `${subject} has ${reference.text}, which the kubelet does not expand` }
  if (isSearchPath || (SET_BY_RUNTIME.test(name) && !received.variables.has(name)))
    return {
      ...problem,
      fix: `Write the value in full. The kubelet does not know the ${name} of the image or the runtime.`,
      doubt: doubtAboutSearchPath(name),
    }
  const fix = value.source
    ? `Set the variable in env instead, with $(${name}). The kubelet expands nothing in the values of a ConfigMap.`
    : `Write $(${name}). If env defines ${name}, that must come first.`
  return { ...problem, fix }
}

/** The kubelet expands nothing in the request of a probe or a hook. */
function referencesInRequests(received: ReceivedContainer): readonly ContainerProblem[] {
  const { container, workload, path } = received
  const handlers = [
    ...PROBES.map((role) => ({ role, field: [role], handler: container[role] })),
    ...HOOKS.map((role) => ({ role, field: ['lifecycle', role], handler: container.lifecycle?.[role] })),
  ]
  return handlers.flatMap(({ role, field, handler }) => {
    const { path: urlPath, host, httpHeaders = [] } = handler?.httpGet ?? {}
    const text = [urlPath, host, ...httpHeaders.map(({ value }) => value)].join(' ')
    const reference = [...shellReferencesIn(text), ...kubeletReferencesIn(text)].find(({ name }) =>
      isDefined(received, name),
    )
    if (!reference) return []
    return {
      at: { manifest: workload.manifest, path: [...path, ...field, 'httpGet'] },
      message: `${commandText(received, { role })} has ${reference.text} in httpGet, where the kubelet expands nothing`,
      why: 'The request has the text of the reference instead of the value.',
      fix: 'Write the value itself, or use exec with a shell.',
    }
  })
}

const unexpandedVariables: Detector = (received, { siblings, lintInput }) => {
  if (lintInput.isEditedByPipeline) return []
  const problems = [
    ...received.commands.flatMap((command) => shellReferencesInCommand(received, command)),
    ...variableSettingsOf(received).flatMap((setting) => referenceInVariable(received, setting) ?? []),
    ...referencesInRequests(received),
  ]
  return problems.length > 0 && isTemplate([received, ...siblings]) ? [] : problems
}

/** Why the kubelet has no value for a name, if the manifests show that. */
function undefinedReason(
  name: string,
  received: ReceivedContainer,
  { siblings }: ContainerContext,
): Pick<ContainerProblem, 'message' | 'fix' | 'doubt'> {
  if (SET_BY_RUNTIME.test(name))
    return {
      message: 'which only the image or the container runtime sets',
      fix:
        name === 'HOSTNAME'
          ? 'Define a variable from the field metadata.name, and refer to that.'
          : 'Write the value in full.',
      doubt: doubtAboutSearchPath(name),
    }
  if (received.variables.has(name))
    return { message: 'which is not defined before it', fix: `Move ${name} above this variable in env.` }
  const owner = siblings.find(({ variables }) => variables.has(name))
  if (owner) return { message: `which only container "${owner.container.name}" defines` }
  const meant = closestName(name, [...received.variables.keys()])
  return {
    message: 'which the container does not define',
    ...(meant && { fix: `Did you mean $(${meant})?` }),
    doubt: !meant && unseen('a webhook may add the variable, or a pipeline may replace the reference'),
  }
}

function undefinedInSpec(received: ReceivedContainer, context: ContainerContext): readonly ContainerProblem[] {
  // An operator may add variables to the Pods of a custom resource.
  if (!builtInKindOf(received.workload.manifest)) return []
  const settings = [...variableSettingsOf(received), ...wordSettingsOf(received, received.commands[0])]
  return settings.flatMap(({ name: owner, value, subject }) => {
    const name = value.unresolved?.find(
      (one) => (looksLikeVariable(one) || received.variables.has(one)) && !SERVICE_VARIABLE.test(one),
    )
    // `NAME: $(NAME)` is a placeholder of a pipeline, and an unknown envFrom source may define any name.
    const mayBeDefined = name === owner || (received.hasUnknownVariables && !received.variables.has(name ?? ''))
    if (name === undefined || (mayBeDefined && !SET_BY_RUNTIME.test(name))) return []
    if (value.written!.includes('\n') && received.variables.get(owner) === value) return []
    const reason = undefinedReason(name, received, context)
    return { ...reason, at: value, message: `${subject} refers to $(${name}), ${reason.message}` }
  })
}

/** A probe gets only the literal values of `env`, and a hook none. */
function undefinedInHandler(received: ReceivedContainer, command: ReceivedCommand): readonly ContainerProblem[] {
  const isProbe = command.role.endsWith('Probe')
  const env = received.container.env ?? []
  const isExpanded = (name: string): boolean => isProbe && env.some((one) => one.name === name && !one.valueFrom)
  return command.words.flatMap((word) => {
    const reference = kubeletReferencesIn(word.written!).find(
      ({ name }) => looksLikeVariable(name) && isDefined(received, name) && !isExpanded(name),
    )
    if (!reference) return []
    const limit = isProbe
      ? 'in a probe, the kubelet knows only the literal values in env'
      : 'the kubelet expands nothing in a hook'
    return {
      at: word,
      message: `${commandText(received, command)} refers to ${reference.text}, but ${limit}`,
      why: "The command does not get the variable's value.",
      fix: `Run the command through a shell, and write "$${reference.name}".`,
      doubt: doubtAboutLogin(command),
    }
  })
}

const undefinedVariables: Detector = (received, context) => [
  ...undefinedInSpec(received, context),
  ...received.commands.slice(1).flatMap((command) => undefinedInHandler(received, command)),
]

export const VARIABLE_REFERENCES: Lints = {
  'unexpanded-variable': {
    subject: 'Pod',
    description:
      'A command, a variable or a probe refers to an environment variable in a form that neither the kubelet nor a shell expands. An example is `$PORT` in the args of a container that runs no shell.',
    why: 'The program receives the text of the reference instead of the value.',
    fix: 'Write the reference to the variable as $(NAME), which the kubelet expands in command, args and env.',
    field: 'spec',
    check: checkContainers(unexpandedVariables),
  },
  'undefined-variable': {
    subject: 'Pod',
    description:
      'A container refers to an environment variable as `$(NAME)`, but the kubelet has no value for it. For example, env does not define NAME, or defines it only after the variable that uses it.',
    why: 'The kubelet leaves the reference as it is written, so the program receives that text.',
    fix: 'Define the variable in the env of this container, before its first use.',
    field: 'spec',
    check: checkContainers(undefinedVariables),
  },
}
