/** Errors of the parsers. The English texts are part of the library, which returns them as `message`. */
export { ENGLISH_ERRORS as default } from '#model/errors/english.ts'
