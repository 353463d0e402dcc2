/** The help dialog. */
export default {
  'help.title': 'Keys and help',
  'help.shortcuts': 'Single-key shortcuts',
  'help.shortcutsNote': 'When off, only Space, arrows, Home, End, Esc and keys with Ctrl or ⌘ work.',
  'help.remap': 'Press the button of a command and then the new key. Esc keeps the old one.',
  'help.press': 'Press a key…',
  'help.change': 'Change the key of: {name}',
  'help.reset': 'Reset all keys',
  'help.none': 'no key',
  'help.mouse': 'With mouse and touch',
  'help.mouse.click': 'Click a message to inspect it; double-click to go to its moment.',
  'help.mouse.wheel': 'Scroll to look around; Ctrl or ⌘ with the wheel, or two fingers, to zoom.',
  'help.mouse.area':
    'Drag with Shift, or hold a finger and draw, to zoom into an area. In a crowded part you need no Shift.',
  'help.lanes': '{name}, and so on to 9',
  'help.mouse.lane': 'The button in the head of a lane folds or hides the lane, or breaks the component.',
  'help.mouse.scrub': 'Drag in the bar at the bottom to move through time.',
  'help.about': 'About',
  'help.licenses': 'Open-source licences',
  'help.aboutText':
    'Everything you see is computed here, from a scenario and a seed; nothing is sent anywhere. The same link shows the same moment everywhere. Mesoscope is not affiliated with the Apache Software Foundation or D2iQ.',
} as const
