/** Whether a link with a source may disclose a secret. It also has the files that the Check does not use, and every comment. */
import type { JsonValue } from '../../../std/json-value.ts'
import { textHoldsCredential } from '../../load/secrets/credentials.ts'
import { scalarsIn } from '../../load/secrets/scalars.ts'
import { CREATES_SECRET, holdsSecret } from '../../load/secrets/secret-data.ts'
import type { CheckSource } from '../../model/runs/run-plan.ts'
import type { CheckSecrets } from './check-secrets.ts'

export function disclosesSecret(source: CheckSource, { secrets, areIn }: CheckSecrets): boolean {
  const typed = scalarsIn((source.start?.actions ?? []) as unknown as JsonValue).map(({ text }) => text)
  const isSecret = (text: string): boolean =>
    holdsSecret(text) || CREATES_SECRET.test(text) || textHoldsCredential(text) || secrets.mask(text) !== text
  return areIn(source) || [...Object.values(source.files), ...typed].some(isSecret)
}
