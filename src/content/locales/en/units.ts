/** Units of time. */
export default {
  'unit.ms': '{n} ms',
  'unit.s': '{n} s',
  'unit.min': '{n} min',
} as const
