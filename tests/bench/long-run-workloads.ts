/** The workloads of the long-run benchmark: a command line, and for how many simulated days its effects run. */
export interface LongRun {
  readonly line: string
  readonly days: number
  /** Keeps checkpoints, as the page does. */
  readonly keepsHistory?: true
}

const CRON_JOB = "kubectl create cronjob a --image=busybox --schedule='*/5 * * * *' -- echo hello"
const LOOP = 'while true; do date; sleep 1; done'
const PROBED = { spec: { containers: [{ name: 'a', image: 'nginx', readinessProbe: { httpGet: { port: 81 } } }] } }

export const LONG_RUNS: Readonly<Record<string, LongRun>> = {
  cronjob: { line: CRON_JOB, days: 7 },
  log: { line: `kubectl run a --image=busybox -- sh -c '${LOOP}'`, days: 1 },
  'crash-loop': { line: 'kubectl run a --image=busybox -- false', days: 7 },
  probe: { line: `kubectl run a --image=nginx --overrides='${JSON.stringify(PROBED)}'`, days: 7 },
  terminal: { line: LOOP, days: 1 },
  history: { line: CRON_JOB, days: 7, keepsHistory: true },
}
