/** How the simulation differs from the real programs. The English texts are part of the model's receipts. */
export { SIMPLIFIED as default } from '#model/simplifications.ts'
