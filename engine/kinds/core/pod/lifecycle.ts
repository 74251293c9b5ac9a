/** Reads how a container starts and stops. Each function knows the defaults, so it takes a manifest as well as a stored object. */

import type { Container, PodSpec, Probe } from '../../../api/types.generated.ts'
import { pullPolicyOf } from './image-name.ts'

export const DEFAULT_GRACE_SECONDS = 30

export const gracePeriodOf = ({ spec }: { readonly spec: PodSpec }): number =>
  Number(spec.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS)

export const probesOfContainer = ({ livenessProbe, readinessProbe, startupProbe }: Container): readonly Probe[] =>
  [livenessProbe, readinessProbe, startupProbe].filter((probe) => probe !== undefined && probe !== null)

export const hasPreStop = ({ lifecycle }: Container): boolean => Boolean(lifecycle?.preStop)

const preStopCommandOf = ({ lifecycle }: Container): string => lifecycle?.preStop?.exec?.command?.join(' ') ?? ''

const SECONDS_OF_UNIT: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 }

const SLEEP = /(-?)\bsleep([\s=]+)["']?(?:(\d+(?:\.\d+)?)([smhd]?)|inf)/g

/** The sleeps in a command line. It guesses that a setting such as `--sleep=5` is one, and that `sleep infinity` lasts a day. */
export const sleepsIn = (commandLine: string): readonly { readonly seconds: number; readonly isGuess: boolean }[] =>
  [...commandLine.matchAll(SLEEP)].map(([, dash, separator, amount, unit = 'd']) => ({
    seconds: Number(amount ?? 1) * SECONDS_OF_UNIT[unit]!,
    isGuess: dash === '-' || separator!.includes('=') || amount === undefined,
  }))

/** Of a command such as `sh -c "sleep 30; nginx -s quit"`, only the first sleep counts, because later ones may be in other branches. */
export function preStopSleepSeconds(container: Container): number {
  const first = sleepsIn(preStopCommandOf(container)).find(({ isGuess }) => !isGuess)
  return Number(container.lifecycle?.preStop?.sleep?.seconds ?? first?.seconds ?? 0)
}

/** `sleep 10`, or `/bin/sh -c "/bin/sleep 10"`. */
const SLEEP_COMMAND = /^(?:[\w/]*sh -c )?(?:[\w/]*\/)?sleep\s+\d[\d.]*[smh]?\s*$/

/** Whether the preStop hook does more than sleep, so that its length depends on the image. */
export const preStopDoesWork = (container: Container): boolean =>
  hasPreStop(container) && !container.lifecycle?.preStop?.sleep && !SLEEP_COMMAND.test(preStopCommandOf(container))

/** The seconds from the first failure of the probe to the one at which the kubelet acts. */
export const toleranceOf = ({ periodSeconds, failureThreshold }: Probe): number =>
  (periodSeconds || 10) * ((failureThreshold || 3) - 1)

/** The least time from the start of a container to the failure that restarts it. */
export const secondsAllowedBy = (probe: Probe): number => (probe.initialDelaySeconds ?? 0) + toleranceOf(probe)

export const isAlwaysPulled = ({ imagePullPolicy, image = '' }: Container): boolean =>
  (imagePullPolicy ?? pullPolicyOf(image)) === 'Always'
