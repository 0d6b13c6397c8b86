schedule: { job: job-1, runAt: '{{now}}', maxAttempts: 3 }
claim: { job: job-1 }
renew: { job: job-1, token: '{{claim}}' }
complete: { job: job-1, token: '{{claim}}', result: done }
status: { job: job-1 }
cancel: { job: job-1 }
