/** Draws trees of owners from left to right, with an arrow for each owner reference. `Text` lists them as a table. */

import { shortPodName } from '#shared/drawing/short-pod-name.ts'
import { Table } from '#shared/table.ts'
import type { Language } from '../../../platform/language.ts'
import { ControllerBox } from '../ControllerBox.tsx'
import { ObjectCard, PodObjectCard, type Tone } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import { podStateText } from '../pod-state-text.ts'
import type { CollectorRule, ObjectState, Owners, OwnerTree } from './data.ts'
import { STRINGS } from './strings.ts'
import '../pictures.css'

interface TreeProps {
  readonly tree: OwnerTree
  readonly parent?: OwnerTree | undefined
  readonly stage: number
  readonly language: Language
  readonly noteOf?: (tree: OwnerTree) => string
}

const MAX_DEPENDENTS = 8

const toneOf = ({ phase }: ObjectState): Tone => (phase === 'terminating' ? 'warning' : 'neutral')

function statusOf({ phase, status, health }: ObjectState, language: Language): string {
  if (phase === 'deleted') return STRINGS[language].deleted
  if (health) return podStateText({ health: phase === 'terminating' ? 'leaving' : health, status }, language)
  return phase === 'terminating' ? 'Terminating' : status
}

const depthOf = (trees: readonly OwnerTree[]): number =>
  Math.max(0, ...trees.map(({ dependents }) => 1 + depthOf(dependents)))

const hasArrows = (trees: readonly OwnerTree[], stage: number): boolean =>
  trees.some(
    ({ dependents }) =>
      dependents.some(({ states }) => states[stage]!.reference !== 'none') || hasArrows(dependents, stage),
  )

/** In a figure, a card says when its object was deleted. Until then it says what the object does, unless the garbage collector is shown. */
function cardNote({ data, language, options, stage }: ViewProps<Owners>, { kind, states }: OwnerTree): string {
  if (stage === undefined) return ''
  const { notes, step } = STRINGS[language]
  const deletedAt = states.slice(0, stage + 1).findIndex(({ phase }) => phase === 'deleted')
  if (deletedAt >= 0) return step(data.deletions.indexOf(deletedAt) + 1)
  if (options.focus) return ''
  if (states[stage]!.finalizers.length > 0) return notes.finalizer
  return kind === 'Deployment' ? notes.deployment : kind === 'ReplicaSet' ? notes.replicaSet : ''
}

function Card({ tree, parent, stage, language, noteOf }: TreeProps) {
  const note = noteOf?.(tree)
  const state = tree.states[stage]!
  // The image tells the ReplicaSets of one Deployment apart.
  const showsImage = tree.kind === 'ReplicaSet' && (parent?.dependents.length ?? 0) > 1
  const card = { name: tree.kind === 'Pod' ? shortPodName(tree.name) : tree.name, status: statusOf(state, language) }
  const details = (
    <>
      {showsImage && <span>{tree.image}</span>}
      {state.finalizers.map((finalizer) => (
        <span key={finalizer} class="owner-finalizer">
          {`finalizer: ${finalizer}`}
        </span>
      ))}
      {note && <span>{note}</span>}
    </>
  )
  const isDeleted = state.phase === 'deleted'
  return (
    <div class={`owner-card is-${state.phase}`}>
      {state.health && !isDeleted ? (
        <PodObjectCard {...card} language={language} health={state.phase === 'terminating' ? 'leaving' : state.health}>
          {details}
        </PodObjectCard>
      ) : (
        <ObjectCard {...card} kind={tree.kind} tone={toneOf(state)} isMissing={isDeleted}>
          {details}
        </ObjectCard>
      )}
    </div>
  )
}

function Tree(props: TreeProps) {
  const { tree, stage, language } = props
  const strings = STRINGS[language]
  const { dependents } = tree
  const references = dependents.map(({ states }) => states[stage]!.reference)
  const arrow = (['dangling', 'valid', 'former'] as const).find((reference) => references.includes(reference)) ?? 'none'
  return (
    <div class={`owner-tree reference-${tree.states[stage]!.reference}`}>
      <Card {...props} />
      {dependents.length > 0 && (
        <div class={`owner-dependents reference-${arrow}`}>
          {dependents.slice(0, MAX_DEPENDENTS).map((one) => (
            <Tree key={one.uid} {...props} tree={one} parent={tree} />
          ))}
          {dependents.length > MAX_DEPENDENTS && <small>{strings.more(dependents.length - MAX_DEPENDENTS)}</small>}
        </div>
      )}
    </div>
  )
}

function Collector({ data, language, options, stage = data.stages - 1 }: ViewProps<Owners>) {
  const strings = STRINGS[language]
  const names: readonly CollectorRule[] =
    options.focus === 'policies' ? ['keep', 'collect', 'foreground', 'orphan'] : ['keep', 'collect']
  const rules = names.map((name) => {
    const applies = name === data.rules[stage]
    const isDone = name !== 'keep' && data.rules.slice(0, stage).includes(name)
    const status = applies ? strings.applies : isDone ? strings.done : ''
    return { ...strings.rules[name], applies: applies || isDone, isBad: name === 'collect', status }
  })
  return (
    <div class="control-loop">
      <small aria-hidden="true">
        <i />
        {strings.reads}
      </small>
      <small aria-hidden="true">
        <i class="owner-action" />
        {strings.acts}
      </small>
      <ControllerBox name={strings.collector} rules={rules} />
    </div>
  )
}

function Graphic(props: ViewProps<Owners>) {
  const { data, language, options, stage = data.stages - 1 } = props
  const { trees, namespace } = data
  const strings = STRINGS[language]
  const state = namespace?.states[stage]
  return (
    <div class={state ? `owner-namespace is-${state.phase} tone-${toneOf(state)}` : undefined}>
      {namespace && state && (
        <div class="object-kind">
          <span>{`Namespace ${namespace.name}`}</span>
          <b>{statusOf(state, language)}</b>
        </div>
      )}
      {state?.phase === 'terminating' && <div class="picture-note">{strings.notes.namespace}</div>}
      <div class="owner-trees" style={{ '--depth': Math.max(1, depthOf(trees)) }}>
        {trees.map((tree) => (
          <Tree key={tree.uid} tree={tree} stage={stage} language={language} noteOf={(one) => cardNote(props, one)} />
        ))}
      </div>
      {options.focus && <Collector {...props} />}
      {!options.focus && depthOf(trees) > 1 && (
        <div class={`picture-note${hasArrows(trees, stage) ? '' : ' owner-unused-note'}`}>
          {strings.legend} {data.rules.includes('collect') && strings.dangling}
        </div>
      )}
    </div>
  )
}

function rowsOf({ tree, parent, stage, language }: TreeProps): readonly (readonly string[])[] {
  const strings = STRINGS[language]
  const state = tree.states[stage]!
  const owner = `${parent?.kind} ${parent?.name}`
  const owners = { none: '', former: '', valid: owner, dangling: strings.missingOwner(owner) }
  const row = [`${tree.kind} ${tree.name}`, statusOf(state, language), owners[state.reference], state.finalizers.join()]
  const below = tree.dependents.flatMap((one) => rowsOf({ tree: one, parent: tree, stage, language }))
  return state.phase === 'future' ? below : [row, ...below]
}

function Text(props: ViewProps<Owners>) {
  const { data, language, options, stage = data.stages - 1 } = props
  const { trees, namespace } = data
  const strings = STRINGS[language]
  const rows = (namespace ? [namespace, ...trees] : trees).flatMap((tree) => rowsOf({ tree, stage, language }))
  return (
    <>
      <Table label={strings.title} columns={strings.columns} rows={rows} />
      {options.focus && <Collector {...props} />}
    </>
  )
}

export const view: PictureView<Owners> = {
  Graphic,
  Text,
  empty: {
    en: 'The namespace is empty. Create a Deployment to see the objects that it owns.',
    'zh-cn': '命名空间是空的。创建一个 Deployment，即可查看它拥有的对象。',
  },
  emptyCommand: 'kubectl create deployment web --image=nginx:1.27',
}
