/** Texts of the field that shows a very large cluster. */
export default {
  eachDot: 'Each dot is an agent.',
  'dot.unavailable': 'out of service',
  'dot.joining': 'not registered yet',
  'dot.offeredToSubject': 'offered to {name}',
  'dot.offeredToOthers': 'offered to others',
  'dot.offered': 'offered',
  'dot.used': 'in use; bluer if fuller',
  'dot.free': 'free',
} as const
