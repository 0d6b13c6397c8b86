create: { channel: cooking, title: Pancakes }
upload: { PUT: '{{create.uploadUrl}}' }
complete: { id: '{{create.id}}', file: null }
watch: { id: '{{create.id}}' }
download: { GET: '{{watch.urls.360p}}' }
list: { channel: cooking }
