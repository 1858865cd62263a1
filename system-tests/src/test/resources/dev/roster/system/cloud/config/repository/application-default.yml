from: application-default
