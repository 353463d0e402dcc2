/** Texts about moving a single delivery. */
export default {
  title: 'Change one delivery',
  message: '{name}, sent at {s} s.',
  now: 'It arrives at {s} s, {span} later.',
  lost: 'It is lost on the way: there is no delivery to move.',
  gone: 'The message of this dialog no longer exists.',
  at: 'Arrives at (s)',
  delay: 'Delay (ms)',
  hint: 'The message may overtake others. The original run stays as a branch.',
  early: 'It cannot arrive before it is sent: {s} s.',
  number: 'Type a time, such as {s}.',
  same: 'It already arrives then.',
  do: 'Deliver then',
  drag: 'arrives at {s} s, {span} after it was sent',
  late: '+{span}',
  soon: '−{span}',
  branch: 'Deliver {name} at {s} s',
} as const
