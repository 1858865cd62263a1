db: shared-prod
