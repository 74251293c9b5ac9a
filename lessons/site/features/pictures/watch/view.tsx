/** Draws the objects of the API server beside a client's copy, and below them which changes reached the client. */
import { Table } from '#shared/table.ts'
import { ObjectCard } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import type { CachedObject, Watched, WatchedChange } from './data.ts'
import { STRINGS } from './strings.ts'
import '../pictures.css'

const textOf = ({ name, value }: WatchedChange): string => (value ? `${name}: ${value}` : name)

const isCurrent = ({ server, client }: CachedObject): boolean => server === client

/** The `focus` `values` leaves out the version and the type of each change. */
function Graphic({ data: { objects, changes }, language, options: { focus } }: ViewProps<Watched>) {
  const strings = STRINGS[language]
  const card = (name: string, value: string | undefined): { kind: string; name: string; isMissing: boolean } => ({
    kind: name,
    name: value ?? strings.absent,
    isMissing: value === undefined,
  })
  return (
    <div class="watch-picture">
      <div class="watch-row">
        <b>{strings.server}</b>
        <b>{strings.client}</b>
      </div>
      {objects.map((object) => (
        <div key={object.name} class="watch-row">
          <ObjectCard {...card(object.name, object.server)} />
          <ObjectCard
            {...card(object.name, object.client)}
            tone={isCurrent(object) ? 'good' : 'bad'}
            status={isCurrent(object) ? strings.current : strings.outdated}
          />
        </div>
      ))}
      <div class="watch-changes">
        {changes.map((change) => (
          <div key={change.version} class={`watch-change is-${change.delivery}`}>
            <span>
              {focus !== 'values' && (
                <>
                  <b>{change.version}</b> {change.type}{' '}
                </>
              )}
              {textOf(change)}
            </span>
            <span key={change.delivery} class="watch-wire" />
            <span>{strings.deliveries[change.delivery]}</span>
          </div>
        ))}
      </div>
    </div>
  )
}

function Text({ data: { objects, changes }, language }: ViewProps<Watched>) {
  const strings = STRINGS[language]
  const objectRows = objects.map(({ name, server, client }) => [
    name,
    server ?? strings.absent,
    client ?? strings.absent,
  ])
  const changeRows = changes.map((one) => [one.version, `${one.type} ${textOf(one)}`, strings.deliveries[one.delivery]])
  return (
    <>
      <Table label={strings.objects} columns={[strings.name, strings.server, strings.client]} rows={objectRows} />
      <Table label={strings.changes} columns={strings.changeColumns} rows={changeRows} />
    </>
  )
}

export const view: PictureView<Watched> = {
  Graphic,
  Text,
  empty: {
    en: 'Save a list of ConfigMaps in list.json, and the events of a watch in events.json, to compare them with the cluster.',
    'zh-cn': '把 ConfigMap 列表保存到 list.json，把 watch 事件保存到 events.json，即可将它们与集群对比。',
  },
  emptyCommand: 'kubectl get --raw /api/v1/namespaces/default/configmaps > list.json',
}
