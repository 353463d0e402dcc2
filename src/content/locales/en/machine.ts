/** The state chart panel. */
export default {
  'machine.choose': 'State machine',
  'machine.gone': 'It has no state at this moment.',
  'machine.unknown': 'The simulator has no state chart for it.',
  'machine.now': 'now in {state}',
  'machine.next': 'Possible transitions',
  'machine.nothing': 'None: this is a final state.',
  'machine.stays': 'no change',
  'machine.guard': 'if {guard}',
  'machine.after': 'after {delay}',
  'machine.always': 'immediately',
  'machine.done': 'when done',
  'machine.last': 'last: {event}, at {s} s',
  'machine.ended': 'It has ended.',
  'machine.chart': 'State chart of {name}, {count} states, {now}',
} as const
