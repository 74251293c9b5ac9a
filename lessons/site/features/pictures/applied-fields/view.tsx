/** Draws a file, the last-applied annotation and the live object side by side, with a row for each field. */
import { Table } from '#shared/table.ts'
import { Actors } from '../Actors.tsx'
import { ControllerBox } from '../ControllerBox.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import { fieldName, writersOf } from './actors.ts'
import type { AppliedField, AppliedFields } from './data.ts'
import { writeRulesOf } from './rules.ts'
import { type AppliedStrings, STRINGS } from './strings.ts'
import '../pictures.css'

interface Localized {
  readonly strings: AppliedStrings
}

const MAX_LABEL_LENGTH = 16

/** The last key of a path, and the one before it if the user has chosen the last. */
const lastKeys = (path: string): string => (/\b(?:\w*[lL]abels|data)\..*$/.exec(path) ?? /[^.]*$/.exec(path))![0]

interface ValueProps extends Localized {
  readonly text: string | undefined
  /** The value before the latest command, which is struck out if it was replaced or removed. */
  readonly earlier: string | undefined
}

/** A new text makes a new element, which is highlighted as it appears. */
const Value = ({ text, earlier, strings }: ValueProps) => (
  <>
    {earlier !== undefined && earlier !== text && <del>{earlier}</del>}
    {earlier !== undefined && text !== undefined && earlier !== text && '→ '}
    {(text !== undefined || earlier === undefined) && (
      <span key={text} class={text === undefined ? 'applied-value is-absent' : 'applied-value'}>
        {text ?? strings.absent}
      </span>
    )}
  </>
)

function Cell({ differs = false, ...props }: ValueProps & { readonly differs?: boolean }) {
  const { text, earlier, strings } = props
  const change = text === undefined ? strings.removed : earlier === undefined ? strings.added : strings.changed
  return (
    <td class={differs ? 'is-different' : text === earlier ? '' : 'is-changed'}>
      <Value {...props} />
      <small>{differs ? strings.differs : text !== earlier && change}</small>
    </td>
  )
}

const Heading = ({ title, detail }: { readonly title: string; readonly detail: string }) => (
  <th scope="col">
    {title}
    <small>{detail}</small>
  </th>
)

const Row = ({ field, data, strings }: Localized & { readonly field: AppliedField; readonly data: AppliedFields }) => (
  <tr>
    <th scope="row" title={field.path}>
      {lastKeys(field.path)}
    </th>
    <Cell text={field.file} earlier={field.before.file} strings={strings} />
    {data.hasLastApplied && <Cell text={field.lastApplied} earlier={field.before.lastApplied} strings={strings} />}
    <Cell text={field.live} earlier={field.earlier} differs={field.differs} strings={strings} />
    {data.isServerSide && (
      <td class={field.managers.join() === field.before.managers.join() ? '' : 'is-changed'}>
        {field.before.managers.map(
          (manager) => !field.managers.includes(manager) && <del key={manager}>{manager}</del>,
        )}
        {field.managers.map((manager) => (
          <span key={manager} class={manager === 'kubectl' ? 'applied-manager is-own' : 'applied-manager'}>
            {manager}
          </span>
        ))}
      </td>
    )}
  </tr>
)

function Columns({ data, language }: ViewProps<AppliedFields>) {
  const strings = STRINGS[language]
  const longestLabel = Math.max(0, ...data.fields.map(({ path }) => lastKeys(path).length))
  return (
    <table class="applied-fields" aria-label={strings.title}>
      <thead>
        <tr>
          <th scope="col" style={{ width: `${Math.min(longestLabel + 1, MAX_LABEL_LENGTH)}ch` }}>
            <span class="visually-hidden">{strings.field}</span>
          </th>
          <Heading title={strings.file} detail={data.file} />
          {data.hasLastApplied && <Heading title={strings.lastApplied} detail={strings.annotation} />}
          <Heading title={strings.live} detail={data.object} />
          {data.isServerSide && <Heading title={strings.manager} detail="managedFields" />}
        </tr>
      </thead>
      <tbody>
        {data.fields.map((field) => (
          <Row key={field.path} field={field} data={data} strings={strings} />
        ))}
      </tbody>
    </table>
  )
}

/** Where a few fields were chosen, the writers appear, and each applied field is named beside the rule that has decided about it. */
function Rules({ data, language, options, width }: ViewProps<AppliedFields>) {
  if (!options.fields) return null
  const strings = STRINGS[language]
  const { actor, names, ruleOf } = writeRulesOf(data)
  const rules = names.map((name) => {
    const marks = data.fields
      .filter((field) => data.isSubmitted && !data.isNew && ruleOf(field) === name)
      .map((field) => (actor === 'update' ? strings.applies : fieldName(field)))
    const isBad = name === 'conflict' || name === 'outdated' || name === 'unversioned'
    const { condition, action } = strings.rules[name]
    return {
      condition,
      action: options.focus === 'predict' ? '?' : action,
      applies: marks.length > 0,
      isBad,
      status: marks.join(' '),
    }
  })
  return (
    <div class="control-loop applied-rules">
      <ControllerBox
        name={<Actors actors={writersOf(data, strings)} language={language} width={width} />}
        rules={rules}
      />
    </div>
  )
}

const Graphic = (props: ViewProps<AppliedFields>) => (
  <>
    <Columns {...props} />
    <Rules {...props} />
  </>
)

function Text(props: ViewProps<AppliedFields>) {
  const { data, language } = props
  const strings = STRINGS[language]
  const rows = data.fields.map(({ path, file, lastApplied, live, managers }) => [
    path,
    ...[file, lastApplied, live].map((value) => value ?? strings.absent),
    managers.join(', '),
  ])
  const columns = [strings.field, strings.file, strings.lastApplied, strings.live, strings.manager]
  return (
    <>
      <Table label={strings.title} columns={columns} rows={rows} />
      <Rules {...props} />
    </>
  )
}

export const view: PictureView<AppliedFields> = {
  Graphic,
  Text,
  subjectLabel: { en: 'File', 'zh-cn': '文件' },
  empty: {
    en: 'Apply a manifest to compare it with the live object.',
    'zh-cn': '应用一份清单，即可将它与集群中的对象对比。',
  },
  emptyCommand: 'kubectl apply -f web.yaml',
}
