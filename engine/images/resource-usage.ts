/**
 * Typical CPU and memory usage of each program, when idle and per request. The values approximate the real programs.
 * The kubelet needs them from the start, so they are not in the profiles of products, which the browser loads on demand.
 */
import type { Millis } from '../std/time.ts'
import type { StandInPorts } from './program.ts'

interface UsageProfile {
  /** Idle CPU usage in millicores. */
  readonly idle: number
  readonly mebibytes: number
  readonly request?: Millis
  /** The delay of its responses is that CPU time. */
  readonly isCpuBound?: true
}

const DEFAULT_PROFILE: UsageProfile = { idle: 1, mebibytes: 4 }
const DEFAULT_REQUEST_CPU_TIME: Millis = 0.2

const PROFILES: Readonly<Record<string, UsageProfile>> = {
  coredns: { idle: 2, mebibytes: 14 },
  httpd: { idle: 1, mebibytes: 9 },
  'guestbook-frontend': { idle: 1, mebibytes: 15, request: 3 },
  'kube-network-policies': { idle: 2, mebibytes: 24 },
  'metrics-server': { idle: 4, mebibytes: 19 },
  mongo: { idle: 6, mebibytes: 142 },
  mysql: { idle: 5, mebibytes: 388 },
  nginx: { idle: 0, mebibytes: 5 },
  pause: { idle: 0, mebibytes: 0 },
  'php-apache': { idle: 1, mebibytes: 11, request: 100, isCpuBound: true },
  postgres: { idle: 1, mebibytes: 27 },
  rabbitmq: { idle: 8, mebibytes: 118 },
  redis: { idle: 2, mebibytes: 4 },
  'redis-follower': { idle: 2, mebibytes: 4 },
  shell: { idle: 0, mebibytes: 0 },
}

export const usageProfileOf = (program: string): UsageProfile => PROFILES[program] ?? DEFAULT_PROFILE

/** With this cost, one loop of requests uses half a core, as a small web application would, so that an autoscaler reacts. */
const STAND_IN_REQUEST_CPU_TIME: Millis = 5

/** The CPU time that one request takes in a process. */
export const requestCpuTimeOf = (server: { readonly program: string; readonly standInPorts?: StandInPorts }): Millis =>
  server.standInPorts === 'all' ? STAND_IN_REQUEST_CPU_TIME : cpuTimePerRequest(server.program)

/** The CPU time that one request takes. */
export const cpuTimePerRequest = (program: string): Millis =>
  usageProfileOf(program).request ?? DEFAULT_REQUEST_CPU_TIME
