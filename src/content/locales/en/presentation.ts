/** The presentation and its speaker notes. */
export default {
  name: 'Presentation',
  notes: 'Notes',
  window: 'Notes window',
  blank: 'Blank',
  qrCode: 'QR code',
  blanked: 'The screen is blank. Press B to continue.',
  end: 'End the presentation',
  none: 'No notes for this part.',
  next: 'Next',
  goal: 'Press Next to do it for the class.',
  last: 'This is the last part.',
  elapsed: 'elapsed',
  clock: 'current time',
} as const
