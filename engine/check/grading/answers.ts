/** Compares a user's answer with the expected one, and ignores differences that do not change its meaning. */

/** Removes case, extra spaces, surrounding quotes and the final dot of a fully qualified domain name. */
const normalize = (text: string): string =>
  text
    .trim()
    .toLowerCase()
    .replace(/^(["'`])(.*)\1$/, '$2')
    .replace(/\s+/g, ' ')
    .replace(/(?<=\w)\.$/, '')

/** The prefix in `pod/web` and `deployment.apps/web`, which `kubectl get -o name` prints. */
const RESOURCE_PREFIX = /^[a-z]+(\.[a-z0-9.]+)?\//

export function isSameAnswer(answer: string, expected: string): boolean {
  const [actual, correct] = [normalize(answer), normalize(expected)]
  if (actual === correct) return true
  const isName = /^[a-z][a-z0-9.-]*$/.test(correct)
  return isName && actual.replace(RESOURCE_PREFIX, '') === correct
}
