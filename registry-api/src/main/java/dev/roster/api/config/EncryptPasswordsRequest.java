package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks to encrypt the plain passwords of items.
 *
 * @param items each with its current version
 */
public record EncryptPasswordsRequest(@Nullable List<ItemVersion> items) {}
