/**
 * What the scenario parser needs only to describe invalid input: the English texts, the "did you mean" search and the
 * position of a syntax error. In the built page, the parser imports `lazyReporting.ts` instead.
 */
export { jsonSyntaxError } from '#base/jsonSyntax.ts'
export { closestName } from '../scenario/closest.ts'
export { ENGLISH_ERRORS } from './english.ts'
