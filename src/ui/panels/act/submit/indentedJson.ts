/** Formats a document for the submit dialog's editor. */

export const toIndentedJson = (doc: unknown): string => JSON.stringify(doc, null, 2)
