/** Every cause that a diagnosis can name. A cause is a type and plain arguments, and `causes/` has its definition. */

import type { Cause } from '../causes/catalogue.ts'

export type { Cause }

/** The cause of one type, with its arguments: `CauseOf<'app-unknown-host'>`. */
export type CauseOf<Type extends Cause['type']> = Cause & { readonly type: Type }
