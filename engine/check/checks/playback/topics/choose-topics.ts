/** Derives the topics of a run from the questions in its conditions, and from the objects that violate one. */

import { podTemplatePathOf } from '../../../../api/pod-template.ts'
import type { World } from '../../../../cluster/world.ts'
import { allowListAt } from '../../../../conditions/allowed/calls.ts'
import { accessQueryOf, wrongPermissionsOf } from '../../../../conditions/allowed/permissions.ts'
import type { AccessQuery } from '../../../../conditions/functions/access.ts'
import { accessIn, selectionIn, workloadsFor } from '../../../../conditions/functions/library.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { celSource, isCallOf, stringLiteral } from '../../../../conditions/functions/syntax.ts'
import { isFuturePod } from '../../../../conditions/future-pods.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import type { Call, Node } from '../../../../lang/cel/parser.ts'
import { isErrorValue } from '../../../../lang/cel/values.ts'
import { distinctBy } from '../../../../std/lists.ts'
import type { MomentSubject, Sentence } from '../../../model/runs/recorded-run.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { listedKind } from '../../causes/breaches/counts.ts'
import { searchOf } from '../../causes/breaches/parts.ts'
import type { ObjectField } from '../../causes/words/causes.ts'
import type { Breach } from '../../causes/words/model.ts'
import { say, subjectAt, subjectFor } from '../../causes/words/sentences.ts'
import { conditionsOf, type Expectation } from '../../file/check-file.ts'
import { decisiveTests } from '../properties/measured-values.ts'
import { passes, type SingleTest } from '../properties/single-tests.ts'
import { accessTopic } from './access.ts'
import { listedConnectionTopic, reachTopic } from './connections.ts'
import { answerTopic } from './customers.ts'
import { diskTopic } from './disks.ts'
import { culpritTopic, lackTopic, objectTopic } from './objects.ts'
import { partIdFor, type Topic } from './topic.ts'

/** Of one expectation, and of the objects that violate it. */
const MAX_TOPICS = 3

function callTopics(call: Call, test: SingleTest): readonly Topic[] {
  const { scope, wanted } = test
  const { snapshot, celEnvironment } = scope
  if (isErrorValue(evaluate(call, scope))) return []
  const list = allowListAt(call, (node) => evaluate(node, scope))
  if (list && !('subject' in list)) return [listedConnectionTopic(list)]
  if (list) {
    const [wrong] = [wrongPermissionsOf(snapshot.world, list)].flat()
    return typeof wrong === 'object' ? [accessTopic(accessQueryOf(list.subject, wrong), !wrong.binding)] : []
  }
  const values = call.args.map((argument) => evaluate(argument, scope))
  const [first, second] = values
  switch (call.name) {
    case 'answers':
      return [answerTopic(celEnvironment.probes(first as string), wanted)]
    case 'reaches':
      return [reachTopic(celEnvironment.probes(second as string, selectionIn(first!)), wanted)]
    case 'can':
      return [accessTopic(accessIn(values) as AccessQuery, wanted)]
    case 'lostData':
      return [diskTopic(...(values as [string, string, string]))]
    case 'rolledOut':
      return passes(test) ? workloadsFor(snapshot, first).map((workload) => objectTopic(subjectFor(workload))) : []
    default:
      return []
  }
}

/** The name in a test such as `c.metadata.name == 'sale'`. */
const soughtName = (node: Node): string | undefined =>
  node.kind === 'call' && isCallOf(node, '_==_') && celSource(node.args[0]!).endsWith('.metadata.name')
    ? stringLiteral(node.args[1])
    : undefined

function testTopics(test: SingleTest): readonly Topic[] {
  const { node, scope } = test
  if (node.kind === 'call') return callTopics(node, test)
  const { list, tests } = searchOf(node)
  const kind = listedKind(list)
  const key = tests.map(soughtName).find(Boolean)
  return kind && key ? [objectTopic({ kind, key }, passes(test) ? undefined : scope.snapshot.world)] : []
}

/**
 * Of the tests of a list's items, only those that fail in `snapshot` count, if any do. What a `when` requires is its
 * subject.
 *
 * `answers` and measurements of traffic show the route of the requests. `reaches`, `clients` and `destinations` show
 * the client and its connection. `can` and `permissions` show the subject, the role and the resource. `lostData` shows
 * the storage of each replica. A number is shown together with its required value.
 */
export function conditionTopics(expectation: Expectation, snapshot: Snapshot): readonly Topic[] {
  const condition = conditionsOf(expectation).at(-1)
  const tests = condition ? decisiveTests(condition, snapshot) : []
  const failing = tests.filter((test) => !passes(test))
  const shown = tests.filter((test) => !test.isOfItem || failing.length === 0 || failing.includes(test))
  const topics = shown.flatMap(testTopics)
  return topics.length > MAX_TOPICS && failing.length > 0
    ? failing.flatMap(testTopics).slice(0, MAX_TOPICS)
    : topics.slice(0, MAX_TOPICS)
}

const subjectOfField = ({ object, field }: ObjectField): MomentSubject => ({
  ...subjectAt(object),
  field: field.map(String),
})

/** The box of a Pod or a node shows these already. */
const isShownInPlace = ({ kind, field = [] }: MomentSubject): boolean =>
  (kind === 'Pod' || kind === 'Node') &&
  (field.length === 0 || ['conditions', 'phase', 'deletionTimestamp', 'name'].includes(field[1]!))

/** A text with which a wrong field would pass. A number has its threshold instead. */
function expectedWords(cause: RunCause | undefined): Sentence | undefined {
  const edit = cause?.type === 'wrong-field' ? cause.edits?.[0]?.[0] : undefined
  const value = edit?.type === 'set' && edit.value
  return typeof value === 'string' ? say(`expected: ${value}`, `预期：${value}`) : undefined
}

/** The objects that violate a condition in `world`, or the kind that it lacks. A connection or a permission has its own topic. */
export function breachTopics(breach: Breach, world: World): readonly Topic[] {
  const { type, fields = [], objects, lackingKind = breach.counterpartKind, cause } = breach
  if (type === 'rule' || type === 'requests') return []
  // A Pod that does not exist yet has its fields in the template of its workload.
  const read =
    objects.some(isFuturePod) && cause?.object ? [{ object: cause.object, field: cause.field ?? [] }] : fields
  const subjects = [...read.map(subjectOfField), ...objects.map((object) => subjectFor(object))]
  const shown = distinctBy(
    subjects.filter((one) => !isShownInPlace(one)),
    ({ kind, key }) => `${kind} ${key}`,
  )
  const isLacking = lackingKind !== undefined && objects.every(({ kind }) => kind !== lackingKind)
  return [
    ...shown
      .slice(0, MAX_TOPICS)
      .map((subject, index) =>
        objectTopic(subject, isLacking ? undefined : world, index === 0 ? expectedWords(cause) : undefined),
      ),
    ...(isLacking ? [lackTopic(lackingKind, objects[0] && partIdFor(objects[0]))] : []),
  ]
}

/** What a cause blames beside the workloads, such as a quota or a policy. */
export function causeTopics({ object, field = [], subjects = [], effect }: RunCause, world: World): readonly Topic[] {
  const isBeside = ({ kind }: MomentSubject): boolean => !podTemplatePathOf(kind) && kind !== 'Pod' && kind !== 'Node'
  const blamed = object ? [subjectOfField({ object, field })] : []
  return [
    ...blamed.filter(isBeside).map((subject) => culpritTopic(subject, world, effect)),
    ...subjects.filter(isBeside).map((subject) => objectTopic(subject)),
  ].slice(0, MAX_TOPICS)
}
