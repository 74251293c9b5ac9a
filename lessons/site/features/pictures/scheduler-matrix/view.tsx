/** Draws a matrix with a column for each node, and a row for each Filter and Score plugin of the scheduler. */

import { sum } from '#engine/std/lists.ts'
import { getOwn } from '#engine/std/own.ts'
import { Scroll, Table } from '#shared/table.ts'
import { KindIcon } from '../../../ui/cluster/KindIcon.tsx'
import { Banner } from '../ObjectCard.tsx'
import { itemsOf } from '../option-values.ts'
import type { PictureView, ViewProps } from '../picture.ts'
import type { SchedulerMatrix } from './data.ts'
import { type SchedulerStrings, STRINGS } from './strings.ts'
import '../pictures.css'

interface Props {
  readonly data: SchedulerMatrix
  readonly strings: SchedulerStrings
}

interface MatrixProps extends Props {
  readonly phase: string | undefined
  /** The plugins that a figure explains. They have plain titles, and the others are left out or added up. */
  readonly plugins: readonly string[] | undefined
}

type NodeResult = SchedulerMatrix['nodes'][number]

function ranking({ data: { best, nodes, boundTo, unknownScheduler }, strings }: Props): string {
  if (unknownScheduler) return strings.unknown(unknownScheduler)
  if (best.length === 0) return boundTo ? strings.noNodeNow : strings.noNode(nodes.length)
  if (best.length > 1) return strings.tie(best)
  return nodes.filter(({ rejection }) => !rejection).length === 1 ? strings.only(best[0]!) : strings.wins(best[0]!)
}

function Result({ data, strings }: Props) {
  const { best, boundTo, gates, nominated } = data
  const binding = boundTo && (best.includes(boundTo) ? strings.boundTo(boundTo) : strings.staysOn(boundTo))
  const others = [
    binding,
    !boundTo && nominated && strings.nominated(nominated),
    gates.length > 0 && strings.gated(gates),
  ]
  return (
    <Banner tone={best.length > 0 ? 'good' : boundTo ? 'warning' : 'bad'}>
      <b>{ranking({ data, strings })}</b> {others.filter(Boolean).join(' ')}
    </Banner>
  )
}

/** Ties go to the node that the scheduler chose, if it is among them. */
const isWinner = ({ best, boundTo }: SchedulerMatrix, { name }: NodeResult): boolean =>
  boundTo && best.includes(boundTo) ? name === boundTo : best.includes(name)

const columnClass = (data: SchedulerMatrix, node: NodeResult): string =>
  node.rejection ? 'is-out' : isWinner(data, node) ? 'is-winner' : ''

/** Allows line breaks between the words of a plugin's name. */
const breakable = (name: string) => name.split(/(?=[A-Z])/).flatMap((word, at) => [word, <wbr key={at} />])

const Mark = ({ sign, label, tone }: { readonly sign: string; readonly label: string; readonly tone: string }) => (
  <span class={`matrix-mark ${tone}`} role="img" aria-label={label}>
    {sign}
  </span>
)

/** The names of the nodes that a plugin rejected, by reason. */
function reasonsOf(nodes: readonly NodeResult[], plugin: string): readonly (readonly [string, readonly string[]])[] {
  const rejected = nodes.filter(({ rejection }) => rejection?.plugin === plugin)
  const reasonOf = ({ rejection }: NodeResult): string => rejection!.reasons.join(', ')
  return [...new Set(rejected.map(reasonOf))].map((reason) => [
    reason,
    rejected.filter((node) => reasonOf(node) === reason).map(({ name }) => name),
  ])
}

const PluginTitle = ({ name, title }: { readonly name: string; readonly title: string | undefined }) => (
  <>
    {title && <span class="matrix-title">{title}</span>}
    {title ? <small>{breakable(name)}</small> : breakable(name)}
  </>
)

function FilterRows({ data, strings, plugins, index }: MatrixProps & { readonly index: number }) {
  const plugin = data.filters[index]!
  const cell = (node: NodeResult) => {
    const failedAt = node.rejection ? data.filters.indexOf(node.rejection.plugin) : Number.POSITIVE_INFINITY
    if (index < failedAt)
      return (
        <td class={node.rejection ? '' : columnClass(data, node)}>
          <Mark sign="✓" label={strings.passed} tone="is-passed" />
        </td>
      )
    if (index === failedAt)
      return (
        <td>
          <Mark sign="✕" label={strings.rejected} tone="is-rejected" />
        </td>
      )
    return (
      <td class="is-out">
        <span class="visually-hidden">{strings.notRun}</span>
      </td>
    )
  }
  return (
    <>
      <tr>
        <th scope="row">
          <PluginTitle name={plugin} title={plugins && getOwn(strings.filterTitles, plugin)} />
        </th>
        {data.nodes.map(cell)}
      </tr>
      {!plugins?.includes(plugin) &&
        reasonsOf(data.nodes, plugin).map(([reason, names]) => (
          <tr key={reason} class="matrix-reason">
            <td colSpan={data.nodes.length + 1}>
              <b>{names.join(', ')}</b> <span lang="en">{reason}</span>
            </td>
          </tr>
        ))}
    </>
  )
}

interface ScoreProps {
  readonly data: SchedulerMatrix
  readonly scoreOf: (node: NodeResult) => number
  readonly max: number
}

const ScoreCells = ({ data, scoreOf, max }: ScoreProps) => (
  <>
    {data.nodes.map((node) => (
      <td key={node.name} class={columnClass(data, node)}>
        {!node.rejection && (
          <span class="matrix-score" style={{ '--fill': `${(100 * scoreOf(node)) / max}%` }}>
            {scoreOf(node)}
          </span>
        )}
      </td>
    ))}
  </>
)

const Phase = ({ title, data }: { readonly title: string; readonly data: SchedulerMatrix }) => (
  <tr class="matrix-phase">
    <th scope="row">{title}</th>
    {data.nodes.map((node) => (
      <td key={node.name} class={node.rejection ? '' : columnClass(data, node)} />
    ))}
  </tr>
)

const scoreIn = ({ scorers }: SchedulerMatrix, { scores }: NodeResult, plugin: string): number =>
  scores[scorers.findIndex(({ name }) => name === plugin)] ?? 0

const maxScoreOf = ({ scorers }: SchedulerMatrix, isCounted: (plugin: string) => boolean): number =>
  sum(scorers.filter(({ name }) => isCounted(name)).map(({ weight }) => 100 * weight)) || 1

/** A plugin keeps its row when it has nothing to score, so that runs can be compared. */
function ChosenScores({ data, strings, plugins }: Props & { readonly plugins: readonly string[] }) {
  const chosenSum = (node: NodeResult): number => sum(plugins.map((name) => scoreIn(data, node, name)))
  return (
    <>
      {plugins.map((plugin) => (
        <tr key={plugin}>
          <th scope="row">
            <PluginTitle name={plugin} title={getOwn(strings.scoreTitles, plugin)} />
          </th>
          <ScoreCells
            data={data}
            scoreOf={(node) => scoreIn(data, node, plugin)}
            max={maxScoreOf(data, (name) => name === plugin)}
          />
        </tr>
      ))}
      <tr>
        <th scope="row">{strings.otherScores}</th>
        <ScoreCells
          data={data}
          scoreOf={(node) => node.total - chosenSum(node)}
          max={maxScoreOf(data, (name) => !plugins.includes(name))}
        />
      </tr>
    </>
  )
}

const AllScores = ({ data, strings }: Props) => (
  <>
    <Phase title={strings.score} data={data} />
    {data.scorers.map(({ name, weight }, index) => (
      <tr key={name}>
        <th scope="row">
          {breakable(name)} <small>{`×${weight}`}</small>
        </th>
        <ScoreCells data={data} scoreOf={({ scores }) => scores[index]!} max={100 * weight} />
      </tr>
    ))}
  </>
)

const Scores = ({ data, strings, plugins }: MatrixProps) => (
  <tbody>
    {plugins ? (
      <ChosenScores data={data} strings={strings} plugins={plugins} />
    ) : (
      <AllScores data={data} strings={strings} />
    )}
    <tr class="matrix-total">
      <th scope="row">{strings.total}</th>
      <ScoreCells
        data={data}
        scoreOf={({ total }) => total}
        max={Math.max(1, ...data.nodes.map(({ total }) => total))}
      />
    </tr>
  </tbody>
)

/** A filter that rejects a node is always drawn. Beside chosen scores, the first chosen filter keeps its row. */
function showsFilter({ data, phase, plugins }: MatrixProps, plugin: string): boolean {
  if (data.nodes.some(({ rejection }) => rejection?.plugin === plugin)) return true
  if (phase === 'score') return plugin === plugins?.[0]
  return plugins?.includes(plugin) ?? true
}

const Matrix = ({ data, strings, phase, plugins }: MatrixProps) => (
  <table class="scheduler-matrix" style={{ '--nodes': data.nodes.length }}>
    <thead>
      <tr>
        <th scope="col">{phase ? strings.nodeFor(data.pod) : strings.filter}</th>
        {data.nodes.map((node) => (
          <th key={node.name} scope="col" class={columnClass(data, node)}>
            <span class="shape-node shape-name">
              <KindIcon kind="Node" />
              {node.name}
            </span>
            {!plugins && (node.name === data.boundTo || isWinner(data, node)) && (
              <small>{node.name === data.boundTo ? strings.bound : strings.best}</small>
            )}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {data.filters.map(
        (plugin, index) =>
          showsFilter({ data, strings, phase, plugins }, plugin) && (
            <FilterRows key={plugin} data={data} strings={strings} phase={phase} plugins={plugins} index={index} />
          ),
      )}
    </tbody>
    {data.best.length > 0 && phase !== 'filter' && (
      <Scores data={data} strings={strings} phase={phase} plugins={plugins} />
    )}
  </table>
)

function Graphic({ data, language, options: { phase, fields } }: ViewProps<SchedulerMatrix>) {
  const strings = STRINGS[language]
  return (
    <div class="scheduler-picture">
      {!phase && <Result data={data} strings={strings} />}
      {data.nodes.length > 0 && (
        <>
          <Scroll label={strings.matrix}>
            <Matrix data={data} strings={strings} phase={phase} plugins={fields ? itemsOf(fields) : undefined} />
          </Scroll>
          {!phase && <p class="picture-note">{strings.note}</p>}
        </>
      )}
    </div>
  )
}

function Text({ data, language }: ViewProps<SchedulerMatrix>) {
  const strings = STRINGS[language]
  const rows = data.nodes.map(({ name, rejection, scores, total }) => [
    name,
    rejection ? `${rejection.plugin}: ${rejection.reasons.join(', ')}` : strings.passed,
    scores.map((score, index) => `${data.scorers[index]!.name} ${score}`).join(', '),
    rejection ? '' : total,
  ])
  return (
    <>
      <Result data={data} strings={strings} />
      <Table label={strings.matrix} columns={strings.columns} rows={rows} />
    </>
  )
}

export const view: PictureView<SchedulerMatrix> = {
  Graphic,
  Text,
  subjectLabel: { en: 'Pod', 'zh-cn': 'Pod' },
  empty: {
    en: 'Create a Pod to see how the scheduler filters and scores the nodes for it.',
    'zh-cn': '创建一个 Pod，即可查看调度器如何为它过滤节点并打分。',
  },
  emptyCommand: 'kubectl apply -f web.yaml',
}
