package dev.roster.server.tracing;

/**
 * The parent in a trace for the deliveries of a publication.
 *
 * @param traceId 32 hexadecimal digits; empty if the publication is not traced
 * @param spanId that of the commit; empty if it is not known
 */
record Origin(String traceId, String spanId) {
    static final Origin UNTRACED = new Origin("", "");

    boolean isTraced() {
        return !traceId.isEmpty();
    }
}
