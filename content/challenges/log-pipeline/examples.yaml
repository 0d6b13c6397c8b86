ship:
  service: payments
  host: web-1
  file: payments.log
  lines:
    - { offset: 0, time: '{{now}}', level: info, traceId: t1, text: charging 4111111111111111 }
    - { offset: 78, time: '{{now}}', level: error, traceId: t1, text: upstream timeout }
search: { traceId: t1 }
# The simulation's first hour: 15 January 2026, from noon UTC.
countErrors: { service: payments, from: 1768478400000, to: 1768482000000 }
readArchive: { service: payments, hour: 1768478400000 }
