/** The help dialog. */
export default {
  'help.shortcuts': 'Single-key shortcuts',
  'help.shortcutsNote': 'When off, only Space, arrows, Home, End, Esc and keys with Ctrl or ⌘ work.',
  'help.remap': 'Click a command’s button, then press the new key. Esc keeps the old one.',
  'help.press': 'Press a key…',
  'help.change': 'Change the shortcut for: {name}',
  'help.reset': 'Reset all shortcuts',
  'help.none': 'no key',
  'help.mouse': 'Mouse and touch',
  'help.mouse.click': 'Click a message to inspect it; double-click to go to its moment.',
  'help.mouse.menu': 'Right-click a message, or touch and hold it, to delay it or to find its cause.',
  'help.mouse.state': 'Click a state on a lifeline to open that machine’s chart.',
  'help.lanes': '{name}: {n}, and so on up to 9',
  'help.mouse.lane': 'Click the line under a lane’s name to collapse or hide the lane, or to inject a fault.',
  'help.mouse.scrub': 'Drag the timeline at the bottom to move through time.',
  'help.about': 'About',
  'help.licenses': 'Open-source licences',
  'help.aboutText':
    'Everything you see is computed here, from a scenario and a seed; nothing is sent anywhere. The same link shows the same moment everywhere. Mesoscope is not affiliated with the Apache Software Foundation or D2iQ.',
  'help.lane': '{name}: {n}',
} as const
