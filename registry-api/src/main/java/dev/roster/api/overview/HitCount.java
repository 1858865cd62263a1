package dev.roster.api.overview;

/**
 * The number of search hits in a namespace.
 *
 * @param namespace the namespace
 * @param services how many services
 * @param instances how many instances
 * @param items how many items
 * @param properties how many properties and lines, in the documents that were read for this response
 * @param readers how many applications that read the property
 */
public record HitCount(String namespace, int services, int instances, int items, int properties, Integer readers) {
    public HitCount {
        readers = readers == null ? 0 : readers;
    }
}
