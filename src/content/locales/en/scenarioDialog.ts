/** The dialog that renames a branch or changes the seed. */
export default {
  'scenarioDialog.title': 'Scenario',
  'scenarioDialog.seed': 'Seed',
  'scenarioDialog.seedNote':
    'A different seed gives a different run of the same scenario: latencies and the order of events change.',
  'scenarioDialog.branch': 'Branch name',
  'scenarioDialog.json': 'Scenario as JSON',
  'scenarioDialog.file': 'Open a file…',
  'scenarioDialog.open': 'Open as a new run',
  'scenarioDialog.save': 'Save',
  'scenarioDialog.run': 'Run with this seed',
  'scenarioDialog.errors': { one: '{count} error', other: '{count} errors' },
} as const
