/** Mesos resources: their arithmetic, their ranges and their text form. */
export * from './resources/arithmetic.ts'
export * from './resources/ranges.ts'
export * from './resources/text.ts'
