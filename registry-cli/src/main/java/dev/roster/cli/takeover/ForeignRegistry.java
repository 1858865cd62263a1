package dev.roster.cli.takeover;

import dev.roster.cli.command.Refused;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The instances of a Eureka or Consul server. A copy has its own id, so that writing it never overwrites an instance
 * that has migrated there meanwhile, and so that it is never copied back.
 */
interface ForeignRegistry {

    /** Suffix of a copy's id. */
    String SUFFIX = "-roster-copy";

    /** Metadata key under which a copy stores the digest of its original. */
    String MARK = "roster-copy";

    Listing read() throws Refused;

    void register(Entry copy) throws Refused;

    void remove(Entry copy) throws Refused;

    /** Sends heartbeats for all copies, if they need any. */
    default void renewCopies() throws Refused {}

    /**
     * The instances that a server lists.
     *
     * @param entries the copies, and the other instances that may receive traffic
     * @param isBlank whether it lists no instance at all, not even one that is down
     */
    record Listing(List<Entry> entries, boolean isBlank) {

        static Listing of(List<JsonNode> instances, Function<JsonNode, Optional<Entry>> entry) {
            return new Listing(instances.stream().map(entry).flatMap(Optional::stream).toList(), instances.isEmpty());
        }
    }

    /**
     * An instance.
     *
     * @param name for display; the same for an instance and its copy
     * @param digest the same for an instance and an up-to-date copy
     * @param copy the registration of its copy; for a copy, its own
     */
    record Entry(String name, boolean isCopy, String digest, JsonNode copy) {}

    /** Returns a digest of JSON, whatever the order of its members. */
    static String digest(JsonNode content) {
        return UUID.nameUUIDFromBytes(
                JsonMapper.shared().writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED).writeValueAsBytes(content))
                .toString();
    }
}
