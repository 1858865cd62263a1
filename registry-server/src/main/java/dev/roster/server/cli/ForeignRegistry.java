package dev.roster.server.cli;

import dev.roster.server.cli.OperatorCommand.Refused;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The instances at a server. A copy has an id of its own, so that writing it never touches an instance that has moved there meanwhile,
 * and so that it is never copied back.
 */
interface ForeignRegistry {

    /** Ends the id of a copy. */
    String SUFFIX = "-roster-copy";

    /** Name of the metadata in which a copy has the digest of what was copied. */
    String MARK = "roster-copy";

    Listing read() throws Refused;

    void register(Entry copy) throws Refused;

    void remove(Entry copy) throws Refused;

    /** Sends heartbeats for all copies, if they need any. */
    default void renewCopies() throws Refused {}

    /**
     * What a server shows.
     *
     * @param entries the copies, and those of the other instances that may be called
     * @param isBlank whether it shows no instance at all, not even one that is down
     */
    record Listing(List<Entry> entries, boolean isBlank) {

        static Listing of(List<JsonNode> instances, Function<JsonNode, Optional<Entry>> entry) {
            return new Listing(instances.stream().map(entry).flatMap(Optional::stream).toList(), instances.isEmpty());
        }
    }

    /**
     * An instance.
     *
     * @param name for people; an instance and its copy have the same
     * @param digest the same for an instance and a copy that is up to date
     * @param copy what registers its copy; of a copy, itself
     */
    record Entry(String name, boolean isCopy, String digest, JsonNode copy) {}

    /** Returns a digest of JSON, whatever the order of its members. */
    static String digest(JsonNode content) {
        return UUID.nameUUIDFromBytes(
                JsonMapper.shared().writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED).writeValueAsBytes(content))
                .toString();
    }
}
