/** An error or a warning of the API server as data. `deploy/apply/parse-api-error.ts` reads it from the API server's text. */

export type ApiErrorType =
  | 'required'
  | 'invalid-value'
  | 'unsupported-value'
  | 'duplicate-value'
  | 'forbidden'
  | 'not-found'
  | 'too-long'
  | 'too-many'
  | 'unknown-field'
  | 'duplicate-field'
  /** Admission refuses the request as a whole: `pods "web" is forbidden: exceeded quota`. */
  | 'denied'
  | 'missing-namespace'
  | 'other'

/** A value of the wrong JSON type. */
export interface WrongType {
  /** `string`, `number`, `boolean`, `array` or `object`. */
  readonly actual: string
  /** A Go type such as `int32` or `[]string`, or for a custom resource an OpenAPI type such as `integer`. */
  readonly expected: string
  /** `decoder`: the JSON decoder rejects it. `schema`: the schema of a custom resource does. */
  readonly foundBy: 'decoder' | 'schema'
}

/** One error can have several of the flags: most are an `invalid-value`, and only the explanation tells them apart. */
export interface ApiError {
  readonly type: ApiErrorType
  /** `spec.containers[0].image`. Empty if the error names no field. */
  readonly field: string
  /** In the words of the API server, with the field. */
  readonly text: string
  /** `text` without the rejected value, which can be a whole Pod template. */
  readonly textWithoutValue: string
  /** The rejected value of `Invalid value: "VALUE"`, if it is a string that is not empty. */
  readonly invalidString?: string
  /** The last key of a field that is required and absent, or that is an empty string: `host` for `spec.rules[0].host`. */
  readonly blankKey?: string
  readonly wrongType?: WrongType
  /** A value is absent, empty, zero or null, or a list has too few items. */
  readonly lacksValue?: boolean
  /** The field is not allowed, is required, or is out of range, given the fields around it. */
  readonly conflictsWithOtherField?: boolean
  /** A structure lacks a part, refers to an entry that it does not have, or combines parts that exclude each other. */
  readonly isInconsistent?: boolean
  /** Two entries have the same name, key or port. */
  readonly isRepeated?: boolean
  /** It only says that other errors of the object kept its CEL rules from running. */
  readonly followsOtherErrors?: boolean
  /** The labels of a Pod template do not match the selector of its workload. */
  readonly comparesWithSelector?: boolean
  /** A string has more characters than its field allows. */
  readonly isTooLong?: boolean
  /** The field is immutable or forbidden. In the answer to an update, that means that it must keep its value. */
  readonly forbidsChange?: boolean
}

/** A `Warning` header. */
export interface ApiWarning extends ApiError {
  /** The minor version of Kubernetes that deprecated what the warning is about. */
  readonly deprecatedSince?: number
  /** Whether `text` mentions that version. */
  readonly namesVersion?: boolean
  /** `text` without the field, quoted names and indexes. It is the same for all warnings of one kind. */
  readonly pattern: string
}
