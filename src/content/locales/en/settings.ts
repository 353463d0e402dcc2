/** The settings dialog. */
export default {
  'settings.title': 'Settings',
  'settings.language': 'Language',
  'settings.theme': 'Theme',
  'settings.theme.system': 'System',
  'settings.theme.light': 'Light',
  'settings.theme.dark': 'Dark',
  'settings.motion': 'Animation',
  'settings.motion.system': 'System',
  'settings.motion.on': 'On',
  'settings.motion.off': 'Off',
  'settings.dialect': 'Message labels',
  'settings.dialect.figure': 'Figure',
  'settings.dialect.driver': 'Driver',
  'settings.dialect.http': 'HTTP',
} as const
