package dev.roster.api.config;

import java.util.List;

/**
 * The readers of some items who may not read secrets.
 *
 * @param tokens at most 100 of their tokens, those of applications first
 * @param otherTokens how many further ones there are, including those that the caller may not list
 * @param applications the applications whose running clients report that they get secrets masked
 */
public record ExcludedReaders(List<ExcludedToken> tokens, int otherTokens, List<String> applications) {
    public ExcludedReaders {
        tokens = List.copyOf(tokens);
        applications = List.copyOf(applications);
    }
}
