/** The parts of the sentence that states an app's service in a period (`derive/text/serviceText.ts`). */
export default {
  'service.parts.1': '{app} {first}',
  'service.parts.2': '{app} {first}, and {second}',
  'service.parts.3': '{app} {first}, {second}, and {third}',
  'service.extent': { one: '{fall} for {s} s', other: '{fall}, {count} times and for {s} s in all' },
  'service.from': '{degraded} starting at {at} s',
  'service.present.down': 'goes down at {at} s',
  'service.present.drops': 'drops to {count} of {wanted} instances at {at} s',
  'service.present.degraded': { one: 'is degraded for {s} s', other: 'is degraded {count} times for {s} s in all' },
  'service.present.has': 'has {count} of {wanted} instances at {at} s',
  'service.present.stillDown': 'is still down at {at} s',
  'service.past.down': 'went down at {at} s',
  'service.past.drops': 'dropped to {count} of {wanted} instances at {at} s',
  'service.past.degraded': { one: 'was degraded for {s} s', other: 'was degraded {count} times for {s} s in all' },
  'service.past.has': 'had {count} of {wanted} instances at {at} s',
  'service.past.stillDown': 'was still down at {at} s',
} as const
