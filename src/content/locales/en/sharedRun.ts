/** The introduction of a received link. Its setup and actions are in `share.ts`, which loads later. */
export default {
  title: 'Shared run of a simulated Mesos cluster',
  note: 'The sender writes:',
  watch: 'Watch how it happened',
  close: 'Close this introduction',
} as const
