/** Limits of a lesson document. Lengths of texts are in characters, for each language. */
export const LESSON_LIMITS = {
  /** Size of the whole JSON text, in units of 2 ** 20 characters. */
  megabytes: 16,
  parts: 50,
  answers: 8,
  callouts: 4,
  subjects: 8,
  /** Actions per answer. */
  actions: 20,
  /** Requests per part. */
  requests: 4,
  /** Entries of a request's `fields`, and of its `query`. */
  fields: 20,
  takeaways: 10,
  runbook: 10,
  review: 20,
  sources: 20,
  /** Entries of a pattern's `where`. */
  conditions: 12,
  title: 300,
  text: 2000,
  /** Encoded length of a stored picture. */
  picture: 2_000_000,
} as const
