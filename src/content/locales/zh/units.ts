export default {
  'unit.ms': '{n} 毫秒',
  'unit.s': '{n} 秒',
  'unit.min': '{n} 分钟',
  'unit.days': '{n} 天',
  'unit.cpus': '{count} 个 CPU',
  'unit.gpus': '{count} 个 GPU',
  'unit.ports': '{count} 个端口',
  'unit.portRanges': '端口 {ranges}',
  'unit.mb': '{n} MB',
  'unit.gb': '{n} GB',
  'unit.disk': '{size} 磁盘',
  'unit.part': '{part} / {total}',
}
