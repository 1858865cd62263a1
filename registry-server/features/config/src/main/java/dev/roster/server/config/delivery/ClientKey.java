package dev.roster.server.config.delivery;

import org.jspecify.annotations.Nullable;

/** Identifies a client within a namespace. Two applications may name their instances alike. */
public record ClientKey(@Nullable String application, ClientName client) {}
