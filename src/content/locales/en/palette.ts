/** The command palette. */
export default {
  'palette.title': 'Commands',
  'palette.label': 'Find a command',
  'palette.none': 'No matching commands.',
} as const
