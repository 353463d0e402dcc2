/** What sharing replaces and what remains. */
export default {
  title: 'Secrets',
  replaced: {
    one: '{count} value that could hold a secret is replaced. The run stays the same.',
    other: '{count} values that could hold secrets are replaced. The run stays the same.',
  },
  original: {
    one: '{count} original value is included. Anyone who gets this can read it.',
    other: '{count} original values are included. Anyone who gets this can read them.',
  },
  nothing: 'This scenario has no values that could hold secrets.',
  namesRemain: 'Host names, app ids and images are still included.',
  details: 'What is replaced and what is included',
  includeOriginal: 'Include the original values',
  'kind.environment': 'Environment',
  'kind.label': 'Labels',
  'kind.credential': 'Credentials',
  'kind.address': 'Addresses',
  'kind.command': 'Commands',
  'kind.parameter': 'Docker parameters',
  'kind.name': 'Names and keys',
  'kind.other': 'Other values',
  remains: 'Still included',
  'remains.hosts': 'Host names',
  'remains.apps': 'App ids',
  'remains.images': 'Images',
  remainsToo:
    'Also titles, your markers, lesson texts, roles, attributes, constraints, paths of persistent volumes, and the names of frameworks, tasks, containers, ports, networks, checks and volumes.',
  fileWarning: 'The scenario file is your own complete copy: it keeps the original values, including any passwords.',
  preparing: 'Simulating the run without its secrets…',
  exportFailed: 'The run could not be simulated without its secrets, so it cannot be exported.',
} as const
