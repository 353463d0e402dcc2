/** The dialog that renames a branch or changes the seed. */
export default {
  'scenarioDialog.title': 'Scenario',
  'scenarioDialog.seed': 'Seed',
  'scenarioDialog.seedNote':
    'Another seed gives another run of the same scenario, with other latencies and another order of events.',
  'scenarioDialog.branch': 'Name of this branch',
  'scenarioDialog.json': 'Scenario as JSON',
  'scenarioDialog.file': 'Open a file…',
  'scenarioDialog.open': 'Open as a new run',
  'scenarioDialog.save': 'Save',
  'scenarioDialog.run': 'Run with this seed',
  'scenarioDialog.mistakes': { one: '{count} mistake', other: '{count} mistakes' },
} as const
