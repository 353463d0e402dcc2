/** Texts about moving a single delivery. */
export default {
  title: 'Change a delivery time',
  message: '{name}, sent at {s} s.',
  now: 'It arrives at {s} s, {span} later.',
  lost: 'It is lost in transit, so there is no delivery to move.',
  gone: 'This message no longer exists.',
  at: 'Arrives at (s)',
  delay: 'Delay (ms)',
  hint: 'The message may overtake others. The original run is kept as a branch.',
  early: 'It cannot arrive before it is sent: {s} s.',
  number: 'Enter a time, such as {s}.',
  same: 'It already arrives at that time.',
  do: 'Apply',
  branch: 'Deliver {name} at {s} s',
} as const
