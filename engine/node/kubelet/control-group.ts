/**
 * What a container reads about its limits in /sys/fs/cgroup: its share of processor time in each tenth of a second, and its memory.
 *
 * Upstream: the kernel's control groups, version 2
 * Left out: every file but cpu.max, cpu.weight and memory.max.
 */

import { amountOf, milliOf } from '../../api/quantity-units.ts'
import type { Container } from '../../api/types.generated.ts'
import { directory, type Mount, noFiles, textFile } from '../../images/file-tree.ts'
import { setSorted } from '../../std/sorted.ts'
import type { PodRecord } from './pod-record.ts'

type Resources = NonNullable<Container['resources']>

export const PERIOD_MICROSECONDS = 100_000

/** The kernel takes no less. */
const LEAST_QUOTA = 1000

export const FEWEST_SHARES = 2
const MOST_SHARES = 262_144

/** What is asked for decides who goes first when processors are short. */
export function sharesOf({ requests, limits }: Resources): number {
  const wanted = Math.floor((milliOf(requests?.cpu ?? limits?.cpu) * 1024) / 1000)
  return Math.min(Math.max(wanted, FEWEST_SHARES), MOST_SHARES)
}

/** The same from 1 to 10000. */
const weightOf = (resources: Resources): number =>
  1 + Math.floor(((sharesOf(resources) - FEWEST_SHARES) * 9999) / (MOST_SHARES - FEWEST_SHARES))

/** Microseconds of each period; undefined: all there are. */
export const quotaOf = ({ limits }: Resources): number | undefined =>
  limits?.cpu === undefined ? undefined : Math.max(LEAST_QUOTA, (milliOf(limits.cpu) * PERIOD_MICROSECONDS) / 1000)

/** What it has, which is not yet what it is to have while its Pod is resized. */
export const resourcesOf = ({ had }: PodRecord, container: Container): Resources =>
  had[container.name] ?? container.resources ?? {}

export function controlGroupMount(record: PodRecord, container: Container): Mount {
  const resources = resourcesOf(record, container)
  const { limits } = resources
  const quota = quotaOf(resources) ?? 'max'
  const memory = limits?.memory === undefined ? 'max' : amountOf(limits.memory)
  let files = setSorted(noFiles, '', directory())
  files = setSorted(files, '/cpu.max', textFile(`${quota} ${PERIOD_MICROSECONDS}\n`))
  files = setSorted(files, '/cpu.weight', textFile(`${weightOf(resources)}\n`))
  files = setSorted(files, '/memory.max', textFile(`${memory}\n`))
  return { at: '/sys/fs/cgroup', files, readOnly: true, fileSystem: 'cgroup2', source: '' }
}
