package dev.roster.server.tracing;

/**
 * Where in a trace the deliveries of a publication belong.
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
