/** The schema of `cluster.crds` in `kubefold.yaml`. A catalog is a path or URL with `{{…}}` variables, for one JSON Schema per kind. */
import * as z from 'zod'
import { isCatalog } from '../load/files/crds-location.ts'
import { reject } from '../schema/problems.ts'

const VARIABLE = /\{\{ *\.(?:Group|ResourceKind|ResourceAPIVersion|KindSuffix) *\}\}/g

export const crdLocation = z
  .string()
  .min(1)
  .check((context) => {
    const { value } = context
    // A `{{` that is left without the known variables belongs to an unknown one.
    if (isCatalog(value.replace(VARIABLE, '')))
      reject(
        context,
        'has an unknown variable',
        'Use {{.Group}}, {{.ResourceKind}}, {{.ResourceAPIVersion}} or {{.KindSuffix}}.',
      )
    else if (isCatalog(value) && !value.includes('.ResourceKind'))
      reject(context, 'is the same for every kind', 'Add {{.ResourceKind}} to the template.')
    else if (/^https?:\/\/[^/]*\{\{/.test(value))
      reject(context, 'has a variable in its host name', 'Use variables only in the path of the URL.')
  })
