/** Draws one role, the bindings that lead to it from each user, and the parts of the cluster in which they apply. */
import { Table } from '#shared/table.ts'
import { Arrow, ObjectCard } from '../ObjectCard.tsx'
import type { Area, BoundUser, Reach } from './reach.ts'
import type { RbacStrings } from './strings.ts'

interface ReachProps {
  readonly reach: Reach
  readonly strings: RbacStrings
}

const scopeOf = ({ binding }: BoundUser, strings: RbacStrings): string | undefined =>
  binding && (binding.namespace ? strings.inNamespace(binding.namespace) : strings.clusterWide)

const UserRow = ({ user, strings }: { readonly user: BoundUser; readonly strings: RbacStrings }) => (
  <>
    <ObjectCard kind="User" name={user.name}>
      <span class="reach-verbs">
        {user.verbs.map(({ verb, isAllowed }) => (
          <span key={verb} class={isAllowed ? 'is-allowed' : ''}>
            {isAllowed ? '✓' : '✕'} {verb}
          </span>
        ))}
      </span>
    </ObjectCard>
    <Arrow isBroken={!user.binding} />
    <ObjectCard
      kind={user.binding?.kind ?? strings.binding}
      name={user.binding?.name ?? strings.none}
      tone={user.binding ? 'good' : 'neutral'}
      isMissing={!user.binding}
    >
      {scopeOf(user, strings) ?? '\u00a0'}
    </ObjectCard>
    <Arrow isBroken={!user.binding} />
  </>
)

const titleOf = ({ namespace }: Area, strings: RbacStrings): string =>
  namespace ? `${strings.namespace} ${namespace}` : strings.noNamespace

const AreaBox = ({ area, strings }: { readonly area: Area; readonly strings: RbacStrings }) => (
  <div class={`reach-area${area.isAllowed ? ' is-allowed' : ''}${area.namespace ? ' is-namespace' : ''}`}>
    <b>{titleOf(area, strings)}</b>
    {area.objects.map((name) => (
      <ObjectCard key={name} kind={area.kind} name={name} shape={undefined} />
    ))}
    <span>{area.isAllowed ? `✓ ${strings.visible}` : `✕ ${strings.forbidden}`}</span>
  </div>
)

export const RoleReach = ({ reach, strings }: ReachProps) => (
  <div class="rbac-picture">
    <div class="reach-chains">
      {reach.users.map((user) => (
        <UserRow key={user.name} user={user} strings={strings} />
      ))}
      <div class="reach-role" style={{ gridRow: `1 / span ${reach.users.length}` }}>
        <ObjectCard kind={reach.kind} name={reach.name} tone="changed">
          {reach.rules.flatMap(({ resources, verbs }, index) => [
            <code key={`resources ${index}`}>resources: [{resources.join(', ')}]</code>,
            <code key={`verbs ${index}`}>verbs: [{verbs.join(', ')}]</code>,
          ])}
        </ObjectCard>
      </div>
    </div>
    {reach.areas.length > 0 && (
      <div class={`reach-cluster${reach.areas.every(({ isAllowed }) => isAllowed) ? ' is-allowed' : ''}`}>
        <b>{strings.cluster}</b>
        {reach.areas.map((area) => (
          <AreaBox key={area.namespace} area={area} strings={strings} />
        ))}
      </div>
    )}
  </div>
)

export function RoleReachText({ reach, strings }: ReachProps) {
  const rows = reach.users.map((user) => [
    user.name,
    user.binding ? `${user.binding.kind} ${user.binding.name}, ${scopeOf(user, strings)}` : strings.none,
    `${reach.kind} ${reach.name}`,
    [
      ...user.verbs.filter(({ isAllowed }) => isAllowed).map(({ verb }) => verb),
      ...reach.areas.map(
        (area) => `${area.kind} (${titleOf(area, strings)}): ${area.isAllowed ? strings.allowed : strings.denied}`,
      ),
    ].join(', '),
  ])
  return <Table label={strings.title} columns={strings.reachColumns} rows={rows} />
}
