/** The lines under a page: its status, the Pod that answered, the recent answers, and how the request got there. */
import type { JSX } from 'preact'
import type { Language } from '../../platform/language.ts'
import { select } from '../../session/state.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { WhyButton } from '../../session/WhyButton.tsx'
import { KindIcon } from '../../ui/cluster/KindIcon.tsx'
import { nameIn } from '../../ui/cluster/object-names.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { STRINGS } from '../../ui/strings.ts'
import { isSecure, urlText } from './address.ts'
import { hasForms, hasScripts, isMarkup } from './content.ts'
import type { RecentAnswer } from './navigation.ts'
import { BROWSER_STRINGS, type BrowserStrings } from './strings.ts'
import type { Visit } from './visit.ts'

const selectPod = (key: string) => (): void => select({ resource: 'pods', key })

const isError = (code: number | undefined): boolean => code === undefined || code >= 400

/** Each is labelled with the end of its Pod's name, in which the replicas differ. */
function RecentAnswers({
  recent,
  strings,
}: {
  readonly recent: readonly RecentAnswer[]
  readonly strings: BrowserStrings
}) {
  const endOf = (pod: string): string => nameIn(pod).slice(-5)
  return (
    <ol class="browser-recent" aria-label={strings.recent} title={strings.recent}>
      {recent.map(({ id, pod, code }) => (
        <li key={id} data-failed={isError(code) || undefined} data-same={pod === recent.at(-1)!.pod || undefined}>
          {pod ? (
            <button type="button" title={`Pod ${nameIn(pod)}: ${code}`} onClick={selectPod(pod)}>
              {isError(code) ? code : endOf(pod)}
            </button>
          ) : (
            <span title={String(code ?? strings.noResponse)}>{code ?? '×'}</span>
          )}
        </li>
      ))}
    </ol>
  )
}

/** How the request was sent, and the command that does the same from a real workstation. */
function accessNote({ url: text, access }: Visit, strings: BrowserStrings): readonly [note?: string, command?: string] {
  const url = new URL(text)
  if (access.type === 'from-node') return [strings.fromNode(url.hostname, access.node), access.command]
  if (access.type === 'direct' || access.type === 'port-forward') return [strings[access.type]]
  if (access.type !== 'assumed-name') return []
  const { address, port } = access
  const target = urlText(isSecure(url), url.hostname, port, '')
  // The host and the path may come from a Pod's link, and must not add a command.
  const path = /^[\w./-]*$/.test(url.pathname) ? url.pathname : '/'
  const command = `curl ${isSecure(url) ? '-k ' : ''}--resolve ${url.hostname}:${port}:${address} ${target}${path}`
  const note = strings.assumedName(url.hostname, `${address}:${port}`)
  return /^[\w.-]+$/.test(url.hostname) ? [note, command] : [note]
}

function remarksOn(visit: Visit, strings: BrowserStrings): readonly string[] {
  const { redirects, result, shop } = visit
  const html = 'code' in result && isMarkup(result) ? result.body : ''
  return [
    hasScripts(html) && strings.scripts,
    hasForms(html) && strings.forms,
    'code' in result && result.isCut && strings.cut,
    shop?.outcome === 'shop' && strings.shop,
    redirects[0] && strings.redirected(redirects[0].url, redirects[0].code, redirects.length),
    visit.isUntrusted && strings.untrusted,
    visit.mayAvoidPolicies && strings.policies,
  ].filter((remark) => typeof remark === 'string')
}

interface VisitDetailsProps {
  readonly visit: Visit
  readonly recent: readonly RecentAnswer[]
  readonly language: Language
}

export function VisitDetails({ visit, recent, language }: VisitDetailsProps): JSX.Element {
  const strings = BROWSER_STRINGS[language]
  const { url, result, pod, proxy, access } = visit
  const hasFailed = isError('code' in result ? result.code : undefined)
  const [note, command] = accessNote(visit, strings)
  const remarks = remarksOn(visit, strings)
  return (
    <div class="browser-details">
      <div class="browser-status">
        <strong data-failed={hasFailed || undefined}>{'code' in result ? result.status : strings.noResponse}</strong>
        {hasFailed && access.type !== 'internet' && (
          <WhyButton question={{ type: 'request', url }} text={STRINGS[language].why} />
        )}
        {pod && (
          <span class="browser-answerer">
            {proxy === pod ? strings.answeredByProxy : strings.answeredBy}
            <button type="button" class="browser-link" onClick={selectPod(pod)}>
              <KindIcon kind="Pod" />
              {nameIn(pod)}
            </button>
          </span>
        )}
        {recent.length > 1 && <span class="browser-recent-title">{strings.recentShort}</span>}
        {recent.length > 1 && <RecentAnswers recent={recent} strings={strings} />}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a text that scrolls must be reachable by keyboard */}
      <p class="browser-notes" tabIndex={0} hidden={!note && remarks.length === 0}>
        {remarks.map((remark) => (
          <span key={remark} class="browser-remark">
            <InlineCode text={remark} />{' '}
          </span>
        ))}
        <InlineCode text={note ?? ''} />{' '}
        {command && (
          <button
            type="button"
            class="browser-link"
            title={strings.typeCommand}
            onClick={() => suggestCommand(command)}
          >
            <code>{command}</code>
          </button>
        )}
      </p>
    </div>
  )
}
