/** The presentation and its speaker notes. */
export default {
  name: 'Presentation',
  notes: 'Notes',
  window: 'Notes window',
  blocked: 'The browser did not open the window: the notes are here.',
  blank: 'Blank',
  blanked: 'The screen is blank. Press B to go on.',
  end: 'End the presentation',
  none: 'There is no note here.',
  next: 'Next',
  goal: 'The next press does it for the class.',
  last: 'This is the last part.',
  elapsed: 'since the beginning',
  clock: 'time of day',
} as const
