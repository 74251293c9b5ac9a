/**
 * Draws two topics about permissions for the player (see `topic.ts`).
 *
 * A condition with `can` becomes a chain of three boxes, such as the ServiceAccount `ci`, the Role that its binding
 * grants, and the resource `secrets`. A step with `refused` that the API server did not refuse becomes a client with a
 * link to the API server.
 */

import type { Attributes, BindingObject } from '../../../../apiserver/rbac.ts'
import { policyOf } from '../../../../cluster/rbac-policy.ts'
import { type AccessQuery, attributesOf, isAuthorized } from '../../../../conditions/functions/access.ts'
import { grantedVariantsOf } from '../../../../conditions/functions/banned-access.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { PartState } from '../../../model/runs/run-frames.ts'
import { type Grant, grantsOf } from '../../causes/breaches/grants.ts'
import { say, subjectAt } from '../../causes/words/sentences.ts'
import type { UnrefusedRequest } from '../../explain/explanation.ts'
import { untranslated } from '../properties/phrases.ts'
import type { Topic } from './topic.ts'

function grantPart(binding: BindingObject | undefined, isGranted: boolean): PartState {
  const place = { kind: 'Role', row: 'middle' } as const
  if (!isGranted) return { ...place, title: say('No role grants it', '没有角色授予此权限'), status: 'gone' }
  if (!binding) return { ...place, title: say('Allowed without a role', '无需角色即可访问') }
  const { kind, metadata, roleRef } = binding
  return {
    ...place,
    caption: untranslated(`${kind} ${metadata.name}`),
    title: untranslated(`${roleRef.kind} ${roleRef.name}`),
  }
}

/** Labels the link to the binding with a group, if the subject gets the permission only as a member of that group. */
function groupWords(grant: Grant | undefined, query: AccessQuery): Sentence | undefined {
  if (!grant) return undefined
  const { kind, name } = grant.binding.subjects![grant.subject]!
  return kind === 'Group' && name !== query.subject.name ? say(`in Group ${name}`, `属于组${name}`) : undefined
}

const resourcePart = ({ resource, subresource, path, name, namespace }: Attributes, wanted: boolean): PartState => ({
  kind: 'Resource',
  row: 'lower',
  caption: namespace
    ? say(`In namespace ${namespace}`, `命名空间${namespace}中`)
    : say('In the whole cluster', '整个集群中'),
  title: untranslated(path ?? [resource, subresource, name].filter(Boolean).join('/')),
  text: wanted ? say('must be allowed', '必须允许') : say('must be denied', '必须拒绝'),
})

/**
 * The topic of `can`. If the permission must be denied and is, but the subject has a variant of it that breaks the ban
 * too (`grantedVariantsOf`), that variant is drawn instead.
 * @param wanted Whether the permission must be granted.
 */
export function accessTopic(query: AccessQuery, wanted: boolean): Topic {
  const { kind, key } = subjectAt({ namespace: 'default', ...query.subject })
  const subject = `${kind} ${key}`
  const target = [subject, query.verb, query.resource, query.subresource, query.path, query.namespace, query.name].join(
    ' ',
  )
  const grant = `Binding ${target}`
  return ({ snapshot: { world }, wrongStatus }) => {
    const variant = wanted || isAuthorized(world, query) ? undefined : grantedVariantsOf(world, query)[0]
    const access = variant?.access ?? query
    const isGranted = isAuthorized(world, access)
    const attributes = attributesOf(policyOf(world), access)
    const { verb } = attributes
    const [found] = grantsOf(world, attributes)
    const status = isGranted === wanted ? 'good' : wrongStatus
    const text = isGranted ? say(`can ${verb}`, `可以${verb}`) : say(`cannot ${verb}`, `不能${verb}`)
    return {
      parts: [
        { id: subject, kind, row: 'top', caption: untranslated(kind), title: untranslated(key) },
        { id: grant, status: wanted ? undefined : wrongStatus, ...grantPart(found?.binding, isGranted) },
        { id: target, ...resourcePart(attributes, wanted), status },
      ],
      links: [
        {
          from: subject,
          to: grant,
          type: isGranted ? 'grant' : 'idle',
          status,
          text: groupWords(found, query),
        },
        { from: grant, to: target, type: isGranted ? 'grant' : 'blocked', text, status },
      ],
    }
  }
}

/** The topic of a request that should have been refused. It is drawn as idle until the frame `sentAt`. */
export const refusalTopic =
  ({ verb, resource, name, impersonated, error }: UnrefusedRequest, sentAt: number): Topic =>
  ({ frame }) => {
    const outcome = error
      ? say('refused for another reason', '因其他原因被拒绝')
      : say('accepted, but must be refused', '已接受，但本应拒绝')
    const isSent = frame >= sentAt
    const from = 'API client'
    const to = 'API server'
    const text = untranslated(`${verb} ${resource} ${name}`.trim())
    return {
      parts: [
        { id: from, kind: 'Client', row: 'top', title: untranslated(impersonated || 'kubectl') },
        {
          id: to,
          kind: 'Host',
          row: 'middle',
          title: say('API server', 'API服务器'),
          ...(isSent && { text: outcome, status: 'bad' }),
        },
      ],
      links: [{ from, to, text, type: 'idle', ...(isSent && { type: error ? 'blocked' : 'flowing', status: 'bad' }) }],
    }
  }
