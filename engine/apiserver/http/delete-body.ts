/**
 * Decodes the DeleteOptions in the body of a DELETE request.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/delete.go
 */

import { decode } from '../../api/decode.ts'
import { deleteOptionsTypeError } from '../../api/decode-body.ts'
import type { Draft } from '../../api/object.ts'
import type { Status } from '../../api/status.ts'
import { parseJson } from '../../std/json.ts'
import { badRequest } from '../status-errors.ts'
import { mediaType, PROTOBUF_TYPE, protobuf, readYaml, validateBodyType, YAML_TYPE } from './body.ts'

function parse(type: string | undefined, body: string): ReturnType<typeof readYaml> {
  if (type === PROTOBUF_TYPE) return protobuf().readProtobuf(body)
  if (type === YAML_TYPE) return readYaml(body)
  const parsed = parseJson(body)
  return 'problem' in parsed ? { problem: `couldn't get version/kind; json parse error: ${parsed.problem}` } : parsed
}

/** An empty body has no value, so the options are read from the query. */
export function readDeleteBody(
  header: string,
  body: string,
): { readonly value?: Draft } | { readonly rejection: Status } {
  if (body === '') return {}
  const rejection = validateBodyType(header)
  if (rejection) return { rejection }
  const parsed = parse(mediaType(header), body)
  if ('problem' in parsed) return { rejection: badRequest(parsed.problem) }
  const typeError = deleteOptionsTypeError(parsed.value)
  if (typeError) return { rejection: badRequest(typeError) }
  const { object, error } = decode(parsed.value ?? {}, 'meta.v1.DeleteOptions', 'Ignore')
  return error === undefined ? { value: object } : { rejection: badRequest(error) }
}
