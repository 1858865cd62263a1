package dev.roster.api.manifest;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The exported manifests.
 *
 * @param files the YAML text by relative file name, in order
 */
public record ManifestFiles(Map<String, String> files) {

    public ManifestFiles {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
    }
}
