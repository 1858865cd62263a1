from: env-eu
