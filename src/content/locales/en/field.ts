/** Texts of the field that shows a very large cluster. */
export default {
  eachDot: 'Each dot is an agent.',
  'dot.unavailable': 'out of service',
  'dot.joining': 'not registered yet',
  'dot.offeredToSubject': 'on offer to {name}',
  'dot.offeredToOthers': 'on offer to others',
  'dot.offered': 'on offer',
  'dot.used': 'in use; bluer if fuller',
  'dot.free': 'free',
} as const
