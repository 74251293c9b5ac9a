/** The suspects for requests that reach a Pod which no longer answers, or does not answer yet. */
import type { Container } from '../../../../api/types.generated.ts'
import { editsOfAdjustment } from '../../../fixes/remedies/adjustments.ts'
import { appContainersOf } from '../../../fixes/remedies/remedy.ts'
import { longestSleepOf } from '../../../fixes/remedies/shutdown.ts'
import { whyLeftAlone } from '../../../fixes/remedies/single-instance.ts'
import type { CandidateFix, Suspect } from '../experiment.ts'
import type { Blame, CauseOfType } from './blame.ts'
import { combinedFix, mildestRemedies, separateFixes } from './fixes.ts'

/** How much longer a sleep lasts than what it waits for. */
const MARGIN_SECONDS = 5

export const sleepFixes = (
  { target }: Pick<Blame, 'target'>,
  seconds: number,
  container?: string,
): readonly CandidateFix[] =>
  combinedFix(
    editsOfAdjustment(target, { type: 'pre-stop-sleep', seconds }).filter(
      (edit) => container === undefined || edit.container === container,
    ),
  )

export function earlyShutdownSuspects(
  blame: Blame,
  { preStop, endpointDelay = 0 }: Pick<CauseOfType<'early-shutdown'>, 'preStop' | 'endpointDelay'>,
): readonly Suspect[] {
  const { target, workload, who, at } = blame
  // The simulation does not know how long a hook of the image takes.
  if (whyLeftAlone(target) || preStop === 'runs-in-image') return []
  const seconds = Math.ceil(endpointDelay / 1000) + MARGIN_SECONDS
  const reason = {
    none: 'has no preStop hook',
    sleep: 'has too short a preStop sleep',
    'no-time': 'has a grace period of 0',
  }[preStop]
  const withProbe = [...mildestRemedies(target, 'pre-stop-sleep'), ...mildestRemedies(target, 'readiness-probe')]
  return [
    {
      type: 'no-pre-stop',
      ...at,
      cause: `${who} ${reason}, so it stops while requests still arrive`,
      fixes: [...sleepFixes(blame, seconds), ...combinedFix(withProbe)],
      suggestion: `Let ${workload.model.name} go on serving for some seconds after its Pod is deleted.`,
    },
  ]
}

export function readinessSuspects({ target, workload, who, at }: Blame): readonly Suspect[] {
  const probes = mildestRemedies(target, 'readiness-probe')
  return [
    {
      type: 'no-readiness-probe',
      ...at,
      cause: `${who} has no readinessProbe, so a Pod that does not answer still gets requests`,
      fixes: [...separateFixes(probes), ...combinedFix(probes, ...mildestRemedies(target, 'pre-stop-sleep'))],
      suggestion: `Give ${workload.model.name} a readinessProbe that sends it a request.`,
    },
  ]
}

const hasPreStop = ({ lifecycle }: Container): boolean => lifecycle?.preStop !== undefined

function servesPort({ ports = [], command = [], args = [] }: Container, port: string): boolean {
  // A database proxy often has its port only in an argument, such as `--port=5432`.
  const mentioned = [...command, ...args].join(' ').split(/\D+/)
  return (ports.length > 0 ? ports.map(({ containerPort }) => String(containerPort)) : mentioned).includes(port)
}

/** A container without a preStop hook gets SIGTERM at once, while one with a hook still serves requests and calls it. */
export function sidecarSuspects(blame: Blame): readonly Suspect[] {
  const { subject, workload, target } = blame
  const containers = appContainersOf(target)
  const { workload: title, name } = workload.model
  const localCalls = subject.model.calls.filter(({ from, to }) => from === title && to === title)
  const isMeshProxy = (container: Container): boolean =>
    workload.model.containers.some((one) => one.name === container.name && one.rule.meshProxy === true)
  return containers.flatMap(({ container: sidecar, path }) => {
    const calls = ({ name: caller }: Container): boolean =>
      localCalls.some(
        ({ container, url }) =>
          container === caller && (containers.length === 2 || servesPort(sidecar, /:(\d+)/.exec(url)?.[1] ?? '80')),
      )
    const caller = containers.find(
      ({ container }) => hasPreStop(container) && (calls(container) || isMeshProxy(sidecar)),
    )
    if (hasPreStop(sidecar) || !caller) return []
    const seconds = Math.max(longestSleepOf(workload), MARGIN_SECONDS) + MARGIN_SECONDS
    return {
      type: 'sidecar-exits-first',
      manifest: workload.manifest,
      field: [...path, 'lifecycle'],
      cause: `the container ${sidecar.name} of ${name} exits at once, while ${caller.container.name} still needs it`,
      fixes: [...sleepFixes(blame, seconds, sidecar.name), ...sleepFixes(blame, 4 * seconds, sidecar.name)],
      suggestion: `Make ${sidecar.name} an init container with restartPolicy: Always, which the kubelet stops last.`,
    }
  })
}
