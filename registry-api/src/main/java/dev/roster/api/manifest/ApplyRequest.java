package dev.roster.api.manifest;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Manifests to apply or preview.
 *
 * @param files the YAML text by file name; required
 * @param set the name under which created objects are remembered; null means {@code default}
 * @param prune whether to delete the objects of that set that the files no longer declare
 * @param adopt whether declared objects that already exist become part of the set
 * @param secrets the values of the secrets that Git sources name
 * @param strict whether to prune, and also delete the grants and applications in the declared namespaces that no set has
 */
public record ApplyRequest(@Nullable Map<String, String> files, @Nullable String set, @Nullable Boolean prune,
        @Nullable Boolean adopt, @Nullable Map<String, String> secrets, @Nullable Boolean strict) {

    /** Creates a request that is not strict. */
    public ApplyRequest(@Nullable Map<String, String> files, @Nullable String set, @Nullable Boolean prune,
            @Nullable Boolean adopt, @Nullable Map<String, String> secrets) {
        this(files, set, prune, adopt, secrets, null);
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return "ApplyRequest[set=" + set + "]";
    }
}
