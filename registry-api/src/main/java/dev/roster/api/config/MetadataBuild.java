package dev.roster.api.config;

import java.time.Instant;

/**
 * The metadata of one build of an application.
 *
 * @param suppliedAt when it was first supplied
 * @param suppliedBy the caller that supplied it
 * @param files how many metadata files the build has
 * @param missingFiles how many of them the server does not have
 * @param properties how many properties the stored files describe; one that is in two files counts twice
 * @param names how many further names the build reads, such as those of {@code @Value}
 * @param bytes the stored size of its names and files; files are shared within the namespace
 */
public record MetadataBuild(Instant suppliedAt, String suppliedBy, int files, int missingFiles, int properties,
        int names, long bytes) {}
