/** Draws a grid of RBAC subjects and verbs. Selecting a cell shows the chain from the subject through a binding to a role's rule. */
import { useState } from 'preact/hooks'
import { Scroll, Table } from '#shared/table.ts'
import { Choice } from '../Choice.tsx'
import { Arrow, Banner, ObjectCard } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import type { Grant, Permissions, WhoCan } from './data.ts'
import { RoleReach, RoleReachText } from './RoleReach.tsx'
import { type RbacStrings, STRINGS } from './strings.ts'
import '../pictures.css'

const LOOKS = {
  allowed: { sign: '✓', tone: 'good', sentence: 'can' },
  limited: { sign: '(✓)', tone: 'warning', sentence: 'canSome' },
  denied: { sign: '–', tone: 'neutral', sentence: 'cannot' },
} as const

const MAX_CHAINS = 3

function verdictOf([first]: readonly Grant[]): keyof typeof LOOKS {
  if (!first) return 'denied'
  return first.rule.resourceNames?.length ? 'limited' : 'allowed'
}

const idOf = ({ kind, name }: Permissions): string => `${kind} ${name}`

const grantsOf = ({ verb, verbs }: WhoCan, { grants }: Permissions): readonly Grant[] => grants[verbs.indexOf(verb)]!

interface ChainProps {
  readonly subject: Permissions
  readonly grant: Grant | undefined
  readonly resource: string
  readonly strings: RbacStrings
}

const RULE_FIELDS = ['apiGroups', 'resources', 'resourceNames', 'verbs'] as const

const MAX_RESOURCES = 3

/** A long list of resources is shortened to the one in question. */
function valuesOf({ rule }: Grant, field: (typeof RULE_FIELDS)[number], resource: string): string {
  const values = rule[field] ?? []
  const isLong = field === 'resources' && values.length > MAX_RESOURCES && values.includes(resource)
  return (isLong ? [resource, '…'] : values).map((value) => value || '""').join(', ')
}

const Chain = ({ subject, grant, resource, strings }: ChainProps) => (
  <div class="object-chain">
    <ObjectCard kind={subject.kind} name={subject.name} tone={grant ? 'good' : 'neutral'}>
      {grant?.group && strings.through(grant.group)}
    </ObjectCard>
    <Arrow isBroken={!grant} />
    {grant ? (
      <>
        <ObjectCard kind={grant.bindingKind} name={grant.binding} tone="good">
          {grant.namespace ? strings.inNamespace(grant.namespace) : strings.clusterWide}
        </ObjectCard>
        <Arrow />
        <ObjectCard kind={grant.roleKind} name={grant.role} tone="good">
          {RULE_FIELDS.filter((field) => grant.rule[field]?.length).map((field) => (
            <code key={field}>{`${field}: [${valuesOf(grant, field, resource)}]`}</code>
          ))}
        </ObjectCard>
      </>
    ) : (
      <div class="rbac-wide">
        <ObjectCard kind="RoleBinding, ClusterRoleBinding" name={strings.noBinding} tone="bad" isMissing>
          {strings.defaultDeny}
        </ObjectCard>
      </div>
    )}
  </div>
)

interface GridProps {
  readonly data: WhoCan
  readonly strings: RbacStrings
  readonly selected: Permissions
  /** Undefined in a figure, whose controls make the selection. */
  readonly select: ((subject: Permissions, verb: string) => void) | undefined
}

const Grid = ({ data, strings, selected, select }: GridProps) => (
  <table class="verdict-grid rbac-grid">
    <thead>
      <tr>
        <th scope="col">{strings.subject}</th>
        {data.verbs.map((verb) => (
          <th key={verb} scope="col" class={verb === data.verb ? 'is-selected' : ''}>
            <span>{verb}</span>
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {data.subjects.map((subject) => (
        <tr key={idOf(subject)}>
          <th scope="row" class={subject === selected ? 'is-selected' : ''}>
            {subject.name}
            <small>{subject.kind}</small>
          </th>
          {data.verbs.map((verb, index) => {
            const verdict = verdictOf(subject.grants[index]!)
            return (
              <td key={verb}>
                <button
                  type="button"
                  class={`verdict-cell tone-${LOOKS[verdict].tone}`}
                  aria-label={`${subject.name}, ${verb}: ${strings[verdict]}`}
                  aria-pressed={subject === selected && verb === data.verb}
                  disabled={!select}
                  onClick={() => select?.(subject, verb)}
                >
                  {LOOKS[verdict].sign}
                </button>
              </td>
            )
          })}
        </tr>
      ))}
    </tbody>
  </table>
)

const Dangling = ({ data, language }: ViewProps<WhoCan>) => (
  <>
    {data.dangling.map(({ binding, role }) => (
      <Banner key={`${binding} ${role}`} tone="warning">
        {STRINGS[language].dangling(binding, role)}
      </Banner>
    ))}
  </>
)

function Note({ data: { hidden, subjects }, language }: ViewProps<WhoCan>) {
  const strings = STRINGS[language]
  const notes = [hidden > 0 && strings.hidden(hidden), subjects.some(({ kind }) => kind === 'User') && strings.groups]
  return <p class="picture-note">{notes.filter(Boolean).join(' ')}</p>
}

function Graphic(props: ViewProps<WhoCan>) {
  const { data, language, options, setOptions, stage } = props
  const isInFigure = stage !== undefined
  const strings = STRINGS[language]
  const [chosen, setChosen] = useState(options.subject && `User ${options.subject}`)
  if (data.reach) return <RoleReach reach={data.reach} strings={strings} />
  const selected =
    data.subjects.find((subject) => idOf(subject) === chosen) ??
    data.subjects.find((subject) => grantsOf(data, subject).length > 0) ??
    data.subjects[0]!
  const select = (subject: Permissions, verb: string) => {
    setChosen(idOf(subject))
    setOptions({ verb })
  }
  const grants = grantsOf(data, selected)
  return (
    <div class="rbac-picture">
      <Dangling {...props} />
      <Scroll label={strings.title}>
        <Grid {...{ data, strings, selected }} select={isInFigure ? undefined : select} />
      </Scroll>
      <div class="object-chains" aria-live={isInFigure ? 'off' : 'polite'}>
        <b>{strings[LOOKS[verdictOf(grants)].sentence](selected.name, `${data.verb} ${data.resource}`)}</b>
        {(grants.length > 0 ? grants.slice(0, MAX_CHAINS) : [undefined]).map((grant, index) => (
          <Chain key={index} subject={selected} grant={grant} resource={data.ruleResource} strings={strings} />
        ))}
      </div>
      {!isInFigure && <Note {...props} />}
    </div>
  )
}

function Text(props: ViewProps<WhoCan>) {
  const { data, language } = props
  const strings = STRINGS[language]
  if (data.reach) return <RoleReachText reach={data.reach} strings={strings} />
  const rows = data.subjects.map((subject) => {
    const grants = grantsOf(data, subject)
    return [
      idOf(subject),
      strings[verdictOf(grants)],
      grants.map(({ bindingKind, binding }) => `${bindingKind} ${binding}`).join(', '),
      grants.map(({ roleKind, role }) => `${roleKind} ${role}`).join(', '),
      data.verbs.filter((_verb, index) => verdictOf(subject.grants[index]!) === 'allowed').join(', '),
    ]
  })
  return (
    <>
      <Dangling {...props} />
      <Table label={strings.title} columns={strings.columns} rows={rows} />
      <Note {...props} />
    </>
  )
}

function Controls({ data, language, setOptions }: ViewProps<WhoCan | undefined>) {
  if (!data) return null
  const strings = STRINGS[language]
  return (
    <>
      <Choice label={strings.verb} value={data.verb} choices={data.verbs} onChange={(verb) => setOptions({ verb })} />
      <Choice
        label={strings.resource}
        value={data.resource}
        choices={data.resources}
        onChange={(resource) => setOptions({ resource })}
      />
      {data.namespace && (
        <Choice
          label={strings.namespace}
          value={data.namespace}
          choices={data.namespaces}
          onChange={(namespace) => setOptions({ namespace })}
        />
      )}
    </>
  )
}

export const view: PictureView<WhoCan> = {
  Graphic,
  Text,
  Controls,
  empty: { en: 'There is no cluster yet.', 'zh-cn': '目前还没有集群。' },
}
