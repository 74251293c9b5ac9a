/**
 * The built-in chart repository, the only one that the simulation can reach. Its charts are kubefold's own and use
 * simulated images.
 */
import type { Files } from '../chart/chart.ts'
import { PAGE_1_0, PAGE_1_1 } from './page.ts'
import { REDIS } from './redis.ts'

export const REPOSITORY_URL = 'https://charts.kubefold.example'

export const REPOSITORY_CHARTS: readonly Files[] = [PAGE_1_0, PAGE_1_1, REDIS]
