/** Units of time and of resources. */
export default {
  'unit.ms': '{n} ms',
  'unit.s': '{n} s',
  'unit.min': '{n} min',
  'unit.days': '{n} days',
  'unit.cpus': { one: '{count} CPU', other: '{count} CPUs' },
  'unit.gpus': { one: '{count} GPU', other: '{count} GPUs' },
  'unit.ports': { one: '{count} port', other: '{count} ports' },
  'unit.portRanges': 'ports {ranges}',
  'unit.mb': '{n} MB',
  'unit.gb': '{n} GB',
  'unit.disk': '{size} of disk',
  'unit.part': '{part} of {total}',
} as const
