/** Why the simulator refuses an action. The English texts are part of the trace. */
export { ENGLISH_REFUSALS as default } from '#model/errors/englishRefusals.ts'
