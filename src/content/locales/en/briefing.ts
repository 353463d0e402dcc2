/** Texts about a link with a title, a note and a question: the form that creates it, and the card that shows them. */
export default {
  more: 'Add a title, a note or a question',
  title: 'Title',
  note: 'Note',
  question: 'Question',
  questionHint: 'Asked when the link opens, or when playback stops.',
  until: 'Play from here to',
  still: 'Nowhere: stay at this moment',
  moment: '{s} s: {name}',
  bare: 'Only the diagram, without panels',
  card: 'Note from this link',
  from: 'From the person who made this link',
  play: 'Play',
  goOn: 'Continue',
  again: 'Replay',
  close: 'Close this note',
} as const
