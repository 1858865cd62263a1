db: shared
