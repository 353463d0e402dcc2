export { timerName } from '#derive/text/names.ts'
