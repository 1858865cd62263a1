audit: true
