/** The state chart panel. */
export default {
  'machine.choose': 'Machine',
  'machine.gone': 'It has no state at this moment.',
  'machine.unknown': 'The simulator has no state chart for it.',
  'machine.now': 'now in {state}',
  'machine.next': 'Possible next',
  'machine.nothing': 'Nothing: this state is final.',
  'machine.stays': 'stays',
  'machine.guard': 'if {guard}',
  'machine.after': 'after {delay}',
  'machine.always': 'at once',
  'machine.done': 'when done',
  'machine.last': 'last: {event}, at {s} s',
  'machine.ended': 'It has ended.',
  'machine.chart': 'State chart of {name}, {count} states, {now}',
} as const
