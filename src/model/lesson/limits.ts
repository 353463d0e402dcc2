/** Limits of a lesson document. Lengths of texts are in characters, for each language. */
export const LESSON_LIMITS = {
  /** Of the whole JSON text, in units of 2 ** 20 characters. */
  megabytes: 16,
  parts: 50,
  answers: 8,
  subjects: 8,
  /** Of one answer. */
  actions: 20,
  review: 20,
  sources: 20,
  /** Entries of a pattern's `where`. */
  conditions: 12,
  title: 300,
  text: 2000,
  /** Of a stored picture, as encoded. */
  picture: 2_000_000,
} as const
