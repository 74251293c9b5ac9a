/** Runs a detector on what each container receives, and names the parts of a container in messages. */
import type { Pod } from '../../../../api/types.generated.ts'
import { lastTerminationOf, statusesOf } from '../../../../diagnosis/readiness/pod-problems.ts'
import { memoize } from '../../../../std/cache.ts'
import { distinctBy } from '../../../../std/lists.ts'
import { flagOfWord, type ReceivedCommand } from '../../../deploy/container/commands.ts'
import type { ReceivedContainer } from '../../../deploy/container/received-container.ts'
import type { ReceivedText } from '../../../deploy/container/received-text.ts'
import { locationIn, pathText, titleOf } from '../../../model/objects/identity.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import { hasDummyValue } from '../input/dummy-values.ts'
import type { IndexedLintInput } from '../input/indexed-input.ts'
import type { LintContext, LintProblem, LintResult } from '../input/lint.ts'
import { receivedByPod } from '../input/received.ts'

export interface ContainerProblem extends Omit<LintProblem, 'place' | 'path'> {
  /** The text or the field to correct. */
  readonly at: Pick<ReceivedText, 'manifest' | 'path'>
}

export interface ContainerContext {
  readonly lintInput: IndexedLintInput
  readonly pod: Pod
  /** The other containers of the Pod. */
  readonly siblings: readonly ReceivedContainer[]
}

export type Detector = (received: ReceivedContainer, context: ContainerContext) => readonly ContainerProblem[]

/** The `check` of a lint whose subject is `Pod`. A key that several containers receive is reported once, for the first of them. */
export function checkContainers(...detectors: readonly Detector[]): (pod: Pod, context: LintContext) => LintResult {
  const problemsOf = memoize((lintInput: IndexedLintInput) => {
    const all = [...receivedByPod(lintInput)].flatMap(([pod, containers]) =>
      containers.flatMap((received) => {
        const context = { lintInput, pod, siblings: containers.filter((other) => other !== received) }
        return detectors
          .flatMap((detect) => detect(received, context))
          .filter(({ at }) => !hasDummyValue(lintInput, at.manifest, at.path))
          .map((problem) => ({ pod, problem }))
      }),
    )
    const confirmedFirst = all.toSorted((a, b) => Number(!!a.problem.doubt) - Number(!!b.problem.doubt))
    return distinctBy(confirmedFirst, ({ problem: { at } }) => `${titleOf(at.manifest)} ${pathText(at.path)}`)
  })
  return (subject, { lintInput }) =>
    problemsOf(lintInput)
      .filter(({ pod }) => pod === subject)
      .map(({ problem: { at, ...problem } }) => ({ ...problem, place: locationIn(at.manifest, at.path).place }))
}

/** The Pod of each container that gets a variable from a ConfigMap or Secret. */
export const receiversOf = (lintInput: IndexedLintInput, source: Manifest): readonly Pod[] =>
  [...receivedByPod(lintInput)].flatMap(([pod, containers]) =>
    containers
      .filter(({ variables }) => [...variables.values()].some(({ manifest }) => manifest === source))
      .map(() => pod),
  )

/** Whether the simulation has seen the runtime fail to start a container of the Pod. `not-ready` reports that. */
export const hasStartError = (pod: Pod): boolean =>
  statusesOf(pod).some((status) => lastTerminationOf(status)?.reason === 'StartError')

/** `key "url" of ConfigMap "settings"` */
export const sourceText = ({ kind, name, key }: NonNullable<ReceivedText['source']>): string =>
  `key "${key}" of ${kind} "${name}"`

/** `the livenessProbe of container "web"` */
export function commandText({ container }: ReceivedContainer, { role }: Pick<ReceivedCommand, 'role'>): string {
  if (role === 'main') return `the command line of container "${container.name}"`
  return `the ${role.endsWith('Probe') ? role : `${role} hook`} of container "${container.name}"`
}

/** A variable, or a word of a command. */
export interface Setting {
  /** The name of the variable or the flag. It is empty for a word that follows no flag. */
  readonly name: string
  readonly value: ReceivedText
  /** Names it in a message: `argument --db of container "web"`. */
  readonly subject: string
}

/** The variables whose values certainly reach the container. */
export const variableSettingsOf = memoize(({ container, variables }: ReceivedContainer): readonly Setting[] =>
  [...variables].flatMap(([name, value]) => {
    const origin = value.source ? `, from ${sourceText(value.source)},` : ''
    return value.mayBeReplaced
      ? []
      : { name, value, subject: `variable ${name} of container "${container.name}"${origin}` }
  }),
)

export const wordSettingsOf = (received: ReceivedContainer, command: ReceivedCommand): readonly Setting[] =>
  command.words.map((value, index) => {
    const name = flagOfWord(command.words, index) ?? ''
    const isArgument = name !== '' && command.role === 'main'
    const subject = isArgument
      ? `argument ${name} of container "${received.container.name}"`
      : commandText(received, command)
    return { name, value, subject }
  })

/** Every text that is known to reach the container: its variables, the words of its commands, and its files. */
export const allTextsOf = memoize(({ variables, commands, mounts }: ReceivedContainer): readonly string[] =>
  [
    ...variables.values(),
    ...commands.flatMap(({ words }) => words),
    ...mounts.flatMap(({ files }) => files.flatMap(({ content }) => content ?? [])),
  ].map(({ text }) => text),
)
