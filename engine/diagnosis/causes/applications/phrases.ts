/** The argument and the phrases that the causes in programs share. */

import type { Link } from '../../model/chain.ts'
import { code, named } from '../../text/cause-text.ts'

export interface InContainer {
  readonly container: string
}

/** Names the object in which the cause lies, such as ``Deployment `web` ``. It does not name the field. */
export const place = ({ object }: Pick<Link, 'object'>): string => (object ? named(object) : 'Pod')

const MAX_LISTED = 8

export const list = (names: readonly string[]): string =>
  names.slice(0, MAX_LISTED).map(code).join(', ') + (names.length > MAX_LISTED ? ', …' : '')
