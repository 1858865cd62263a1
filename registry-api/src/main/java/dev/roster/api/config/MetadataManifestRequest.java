package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What metadata a build of an application has.
 *
 * @param files the SHA-256 of each {@code spring-configuration-metadata.json}, in lower-case hexadecimal; required
 * @param names further properties that it reads; {@code a.b.*} stands for {@code a.b} and all properties below it
 */
public record MetadataManifestRequest(@Nullable List<String> files, @Nullable List<String> names) {}
