/** Translates the units of a duration for Chinese texts. */

const UNITS: Readonly<Record<string, string>> = { h: '小时', m: '分钟', s: '秒', ms: '毫秒' }

/** `2m` is `2 分钟`, and `2m5s` is `2 分 5 秒`. */
export const chineseDuration = (duration: string): string =>
  duration
    .replace(/(?<=\d)(ms|[hms])/g, (unit) => ` ${UNITS[unit]} `)
    .trimEnd()
    .replace('分钟 ', '分 ')
