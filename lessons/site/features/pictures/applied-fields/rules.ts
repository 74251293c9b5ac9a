/** Finds which rule of a merge or an update decides about each field. */
import type { AppliedField, AppliedFields } from './data.ts'
import type { AppliedStrings } from './strings.ts'

type RuleName = keyof AppliedStrings['rules']

interface WriteRules {
  readonly actor: 'clientSide' | 'serverSide' | 'update'
  readonly names: readonly RuleName[]
  readonly ruleOf: (field: AppliedField) => RuleName | undefined
}

export const isVersion = ({ path }: AppliedField): boolean => path === 'metadata.resourceVersion'

const hasOtherManager = (managers: readonly string[]): boolean => managers.some((manager) => manager !== 'kubectl')

function updateRule(field: AppliedField): RuleName | undefined {
  if (!isVersion(field)) return undefined
  if (field.file === undefined) return 'unversioned'
  return field.differs ? 'outdated' : 'current'
}

function serverSideRule({ file, differs, managers, before }: AppliedField): RuleName {
  if (file === undefined) return 'release'
  if (hasOtherManager(managers)) return differs ? 'conflict' : 'own'
  return hasOtherManager(before.managers) ? 'force' : 'own'
}

function clientSideRule({ file, lastApplied, live, before }: AppliedField): RuleName | undefined {
  if (file !== undefined) return 'set'
  if ((lastApplied ?? before.lastApplied) !== undefined) return 'remove'
  return live === undefined ? undefined : 'keep'
}

export function writeRulesOf({ fields, isServerSide, hasLastApplied }: AppliedFields): WriteRules {
  if (fields.some(isVersion))
    return {
      actor: 'update',
      names: ['current', 'outdated', 'unversioned'],
      ruleOf: updateRule,
    }
  if (isServerSide) {
    // One conflict keeps every other field from being written.
    const conflicts = fields.filter((field) => serverSideRule(field) === 'conflict')
    return {
      actor: 'serverSide',
      names: ['own', 'conflict', 'force', 'release'],
      ruleOf: (field) => (conflicts.length === 0 || conflicts.includes(field) ? serverSideRule(field) : undefined),
    }
  }
  return {
    actor: 'clientSide',
    names: hasLastApplied ? ['set', 'remove', 'keep'] : ['set', 'keep'],
    ruleOf: clientSideRule,
  }
}
