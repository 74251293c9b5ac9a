/** Says who has written to the live object in the latest command, and why: the one who merges the file, or another field manager. */

import { CONTROLLER_ICON } from '#shared/box-shapes.ts'
import { CAST } from '#shared/drawing/acts/cast.ts'
import type { ActorLook, Box } from '#shared/drawing/model.ts'
import type { AppliedField, AppliedFields } from './data.ts'
import { isVersion, writeRulesOf } from './rules.ts'
import type { AppliedStrings } from './strings.ts'

export const fieldName = ({ path }: AppliedField): string => path.split('.').at(-1)!

const hasChanged = ({ live, earlier }: AppliedField): boolean => live !== earlier

const otherManagers = (managers: readonly string[]): string => managers.filter((name) => name !== 'kubectl').join(', ')

/** The decision about the first field on which it matters. */
function decisionOf(data: AppliedFields, { decisions }: AppliedStrings): string {
  if (data.isNew) return decisions.create
  const { ruleOf } = writeRulesOf(data)
  for (const field of data.fields) {
    const rule = ruleOf(field)
    const name = fieldName(field)
    const owner = otherManagers(field.managers)
    if (rule === 'current' || rule === 'outdated' || rule === 'unversioned') return decisions[rule]
    if (rule === 'conflict') return decisions.conflict(name, owner)
    if (rule === 'force') return decisions.force(name, otherManagers(field.before.managers))
    if (rule === 'release' && owner !== '') return decisions.release(name, owner)
    if (!hasChanged(field)) continue
    return field.live === undefined ? decisions.remove(name) : decisions.set(name, field.live)
  }
  return decisions.none
}

const actorBox = (id: string, name: string, status: string, actor: ActorLook): Box => ({
  id,
  kind: 'Client',
  name,
  status,
  actor,
})

/** The other writer keeps its place while it has not written. */
export function writersOf(data: AppliedFields, strings: AppliedStrings): readonly Box[] {
  const isClient = writeRulesOf(data).actor === 'clientSide'
  const { name, job } = strings.writers[isClient ? 'kubectl' : 'server']
  const icon = isClient ? CAST.user.icon : CONTROLLER_ICON
  const merger = data.isSubmitted
    ? actorBox('merger', name, decisionOf(data, strings), { icon, state: data.isNew ? 'acted' : 'acting' })
    : actorBox('merger', name, job, { icon, state: 'idle' })

  const changed = data.isSubmitted ? [] : data.fields.filter((field) => hasChanged(field) && !isVersion(field))
  const manager = changed.flatMap(({ managers }) => managers)[0]
  const message = strings.changes(changed.map(fieldName).join(', '))
  // kubectl names its field managers after its commands, such as `kubectl-patch`.
  const isPerson = manager === undefined || manager.startsWith('kubectl')
  const look: ActorLook = { icon: isPerson ? CAST.user.icon : CONTROLLER_ICON, state: 'acting' }
  const other = actorBox('other', isPerson ? strings.writers.other : manager, message, look)
  return [merger, changed.length > 0 ? other : { ...other, emphasis: 'hidden' }]
}
