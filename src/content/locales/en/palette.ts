/** The command palette. */
export default {
  'palette.title': 'Commands',
  'palette.label': 'Find a command',
  'palette.none': 'No command has this name.',
} as const
