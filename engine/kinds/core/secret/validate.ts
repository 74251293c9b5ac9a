/** Validation of Secrets, including the keys that each type requires. */

import type { FieldError } from '../../../api/field-error.ts'
import type { Secret } from '../../../api/types.generated.ts'
import { all, type Check, ifSet, join, NO_ERRORS } from '../../../api/validate/check.ts'
import { invalid, required, tooLong } from '../../../api/validate/field-errors.ts'
import { validateImmutableData, validateImmutableField } from '../../../api/validate/immutable.ts'
import { jsonObjectErrorOf } from '../../../api/validate/json-text.ts'
import {
  ACCOUNT_NAME_ANNOTATION,
  ACCOUNT_TOKEN_SECRET_TYPE,
  BASIC_AUTH_SECRET_TYPE,
  DOCKER_CONFIG_SECRET_TYPE,
  DOCKERCFG_SECRET_TYPE,
  SSH_AUTH_SECRET_TYPE,
  TLS_SECRET_TYPE,
} from '../../../api/well-known-names.ts'
import { base64Length, textOfBase64 } from '../../../std/base64.ts'
import { getOwn } from '../../../std/own.ts'
import { MAX_DATA_BYTES, sizeOf, validateDataKeys } from '../configmap/validate.ts'

const validateNotTooLarge: Check<Secret> = ({ data }) =>
  sizeOf(data, base64Length) > MAX_DATA_BYTES ? [tooLong('data', MAX_DATA_BYTES)] : NO_ERRORS

const has = (secret: Secret, key: string): boolean => getOwn(secret.data, key) !== undefined

const missing = (key: string): FieldError => required(`data[${key}]`)

/** Requires all of these keys. */
const validateRequiredKeys =
  (...names: readonly string[]): Check<Secret> =>
  (secret) =>
    names.filter((key) => !has(secret, key)).map(missing)

/** Requires at least one of these keys; its value may be empty. */
const validateAnyKey =
  (...names: readonly string[]): Check<Secret> =>
  (secret) =>
    names.some((key) => has(secret, key)) ? NO_ERRORS : names.map(missing)

const validateFilledKey =
  (key: string): Check<Secret> =>
  (secret) =>
    getOwn(secret.data, key) ? NO_ERRORS : [missing(key)]

/** Requires a JSON object. The error must not reveal the value. */
const validateJsonKey =
  (key: string): Check<Secret> =>
  (secret) => {
    const value = getOwn(secret.data, key)
    if (value === undefined) return [missing(key)]
    const error = jsonObjectErrorOf(textOfBase64(value))
    return error === undefined ? NO_ERRORS : [invalid(`data[${key}]`, '<secret contents redacted>', error)]
  }

const validateServiceAccountAnnotation: Check<Secret> = ({ metadata }) =>
  metadata.annotations?.[ACCOUNT_NAME_ANNOTATION]
    ? NO_ERRORS
    : [required(`metadata.annotations[${ACCOUNT_NAME_ANNOTATION}]`)]

const BY_TYPE: Readonly<Record<string, Check<Secret>>> = {
  [ACCOUNT_TOKEN_SECRET_TYPE]: validateServiceAccountAnnotation,
  [DOCKERCFG_SECRET_TYPE]: validateJsonKey('.dockercfg'),
  [DOCKER_CONFIG_SECRET_TYPE]: validateJsonKey('.dockerconfigjson'),
  [BASIC_AUTH_SECRET_TYPE]: validateAnyKey('username', 'password'),
  [SSH_AUTH_SECRET_TYPE]: validateFilledKey('ssh-privatekey'),
  [TLS_SECRET_TYPE]: validateRequiredKeys('tls.crt', 'tls.key'),
}

const validateSecretData = all<Secret>(
  ifSet('data', validateDataKeys),
  validateNotTooLarge,
  (value, path) => getOwn(BY_TYPE, value.type ?? '')?.(value, path) ?? NO_ERRORS,
)

export const validateSecret = (object: Secret): readonly FieldError[] => validateSecretData(object, '')

export const validateSecretUpdate = (object: Secret, old: Secret): readonly FieldError[] =>
  join(
    validateImmutableField('type', object.type, old.type),
    join(validateImmutableData(object, old, 'data'), validateSecret(object)),
  )
