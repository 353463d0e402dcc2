/** Texts of a lesson's requests to Marathon, and of its runbook. */
export default {
  ask: 'Ask Marathon:',
  choose: 'Choose a request to see Marathon’s reply.',
  waiting: 'Waiting for the reply…',
  failed: 'The reply could not be simulated: {why}',
  status: 'HTTP {status}',
  'status.excerpt': 'HTTP {status} · selected fields',
  copy: 'Copy',
  copyCommand: 'Copy the command',
  address: 'Set MARATHON to Marathon’s address, such as http://localhost:4173 for Mesoscope’s live cluster.',
  runbook: 'Runbook',
  'runbook.copy': 'Copy the runbook',
  'runbook.read': 'Read',
  'runbook.fix': 'Fix',
} as const
