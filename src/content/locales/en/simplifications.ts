/**
 * Notes on how the simulation differs from the real Mesos and Marathon. The English texts are defined in `#model`,
 * because the model attaches them to its citations of the real source code, which the command line prints.
 */
export { SIMPLIFIED as default } from '#model/simplifications.ts'
