/** Words a change of the manifests, with what it achieves. */

import { code, fullCode, named } from '../../../../diagnosis/text/cause-text.ts'
import { flowYaml } from '../../../../std/flow-yaml.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { getOwn } from '../../../../std/own.ts'
import { blamedSettingOf } from '../../../fixes/remedies/hidden-cause.ts'
import { writtenMetadata } from '../../../model/metadata.ts'
import type { RecordedRun, Sentence } from '../../../model/recorded-run.ts'
import type { ObjectChange } from '../../../model/remedy.ts'
import { paragraph, say, shortFieldText, zh } from '../../causes/words/sentences.ts'

/** By the name of a field that is set, or the kind of an object that is added. Each completes "so that …". */
const PURPOSES: Readonly<Record<string, Sentence>> = {
  replicas: say('other Pods can take over', '让其他Pod可以接替或分担'),
  minReplicas: say('spare Pods are already running', '提前留出冗余的Pod'),
  maxReplicas: say('the autoscaler can add enough Pods', '让自动扩缩器能添加足够的Pod'),
  preStop: say('a Pod keeps serving until no more requests are sent to it', '让Pod持续服务到不再有请求发来为止'),
  readinessProbe: say('a Pod gets requests only while it can answer', '让Pod只在能够应答时才接收请求'),
  livenessProbe: say('the probe tests only the container itself', '让探针只检测容器自身'),
  topologySpreadConstraints: say('the Pods do not share one point of failure', '避免Pod因同一处故障而一起失效'),
  PodDisruptionBudget: say('each eviction waits for a replacement', '让每次驱逐都等待替代的Pod就绪'),
  ingress: say('the connection is allowed', '放行该连接'),
  egress: say('the connection is allowed', '放行该连接'),
  NetworkPolicy: say('the connection is allowed', '放行该连接'),
}

/** The diff shows a longer one. */
const MAX_VALUE_LENGTH = 90

function changeClause(change: ObjectChange): Sentence {
  if (change.type === 'add') {
    const { kind, rules } = change.object
    if (!rules) return say(`Add a ${kind}`, `添加一个${kind}`)
    return say(
      `Add a ${kind} with the rules ${code(flowYaml(rules))}`,
      `添加一个规则为${code(flowYaml(rules))}的${kind}`,
    )
  }
  const { target, path, value } = change
  const title = named({ kind: String(target.object.kind), name: String(writtenMetadata(target.object).name) })
  const field = code(shortFieldText(path))
  if (value === undefined) return say(`Remove ${field} from ${title}`, `从${title}中去掉${field}`)
  // A remedy appends its item to a list.
  const text = flowYaml(Array.isArray(value) ? value.at(-1) : value)
  const ports = Array.isArray(value) && jsonAtPath(value.at(-1), 'ports')
  if (text.length > MAX_VALUE_LENGTH && ports)
    return say(
      `Add a rule for ${code(flowYaml(ports))} to ${field} of ${title}`,
      `在${title}的${field}中添加针对${code(flowYaml(ports))}的规则`,
    )
  if (text.length > MAX_VALUE_LENGTH) return say(`Set ${field} in ${title}`, `在${title}中设置${field}`)
  if (Array.isArray(value))
    return say(`Put ${fullCode(text)} into ${field} of ${title}`, `在${title}的${field}中加入${fullCode(text)}`)
  const setting = fullCode(`${shortFieldText(path)}: ${text}`)
  return say(`Set ${setting} in ${title}`, `在${title}中设置${setting}`)
}

function changeSentence(change: ObjectChange): Sentence {
  const clause = changeClause(change)
  const keys = change.type === 'add' ? [String(change.object.kind)] : change.path
  const isRemoval = change.type === 'set' && change.value === undefined
  // The purpose of a probe does not explain a change of its handler.
  const purpose = !isRemoval && !keys.includes('httpGet') && keys.map((key) => getOwn(PURPOSES, key)).find(Boolean)
  return purpose
    ? say(`${clause.en}, so that ${purpose.en}.`, `${zh(clause)}，${zh(purpose)}。`)
    : say(`${clause.en}.`, `${zh(clause)}。`)
}

/** A tried change may work around the field that the story blames. The story's own cure then stays, as a second way. */
export function cureSentence(
  changes: readonly ObjectChange[],
  { cure, moments }: RecordedRun,
  proposal: readonly ObjectChange[] | undefined,
): Sentence {
  if (proposal) {
    // Only the user knows which Pods a selector is meant for, and the story's cure says so.
    const changesSelector = changes.some((change) => change.type === 'set' && change.path.includes('selector'))
    return changes === proposal && changesSelector && cure ? cure.sentence : paragraph(...changes.map(changeSentence))
  }
  const blamed = blamedSettingOf({ moments })
  const keys = blamed?.detail?.split(':')[0]?.split(/\W+/)
  const leavesBlamedField =
    keys &&
    blamed!.kind !== 'Pod' &&
    !changes.some((change) => change.type === 'set' && change.path.some((key) => keys.includes(String(key))))
  return paragraph(
    ...changes.map(changeSentence),
    leavesBlamedField &&
      cure &&
      say(`Another way, which was not tried: ${cure.sentence.en}`, `另一种方法（未经验证）：${zh(cure.sentence)}`),
  )
}
