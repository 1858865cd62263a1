package dev.roster.api.overview;

import java.util.List;

/**
 * An application whose code reads a property, according to its metadata.
 *
 * @param namespace where it is
 * @param application its name
 * @param properties up to five names by which it reads the property, or those below it
 * @param newest false if only an earlier build reads it, which may still run
 */
public record ReaderHit(String namespace, String application, List<String> properties, boolean newest) {
    public ReaderHit {
        properties = List.copyOf(properties);
    }
}
