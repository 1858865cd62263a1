package dev.roster.server.kv.consul;

import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.Tree;
import dev.roster.server.security.Caller;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Consul session, which holds locks. Immutable.
 *
 * @param id a UUID in lower case
 * @param owner the name of the caller that created it
 * @param created the revision that created it
 */
public record Session(String id, String owner, Terms terms, long created) {

    /**
     * Limit (Consul): Locks of a session.
     *
     * <p>A session ends in one transaction, in which each takes four operations.
     */
    static final int MAX_LOCKS = 200;

    /** Limit (Consul): Checks of a session. */
    private static final int MAX_CHECKS = 16;
    private static final int MAX_TEXT_LENGTH = 512;
    private static final int VERSION = 1;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** What becomes of the keys that a session holds when it ends. */
    public enum Behavior {
        RELEASE, DELETE
    }

    /**
     * The settings that a client requests.
     *
     * @param node the node to which the checks belong
     * @param lockDelay how long its keys cannot be locked after it ends
     * @param ttl as the client wrote it; only echoed back
     * @param nodeChecks ids of checks; the session ends when one is critical or gone
     * @param serviceChecks further check ids, which clients list separately
     */
    public record Terms(String name, String node, Behavior behavior, Duration lockDelay, String ttl,
            List<String> nodeChecks,
            List<String> serviceChecks) {

        /** The check of the node's agent. It can fail only for a session that was created through that agent. */
        public static final String AGENT_CHECK = "serfHealth";

        public Terms {
            nodeChecks = List.copyOf(nodeChecks);
            serviceChecks = List.copyOf(serviceChecks);
            KeyLimits.checkMost("Name", name.length(), MAX_TEXT_LENGTH, " characters");
            KeyLimits.checkMost("Node", node.length(), MAX_TEXT_LENGTH, " characters");
            KeyLimits.checkMost("Checks", nodeChecks.size() + serviceChecks.size(), MAX_CHECKS, " checks");
            Stream.concat(nodeChecks.stream(), serviceChecks.stream())
                    .forEach(check -> KeyLimits.checkMost("CheckID", check.length(), MAX_TEXT_LENGTH, " characters"));
        }

        /** Returns the checks that the registry has. */
        public List<String> checks() {
            return Stream.concat(nodeChecks.stream(), serviceChecks.stream())
                    .filter(check -> !check.equals(AGENT_CHECK)).toList();
        }
    }

    static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    boolean isUsableBy(Caller caller, Tree tree) {
        return caller.name().equals(owner) || tree.allows(caller, Tree.WRITE, KeyRange.ALL);
    }

    /** Denies a caller that may not use, renew or end it. The id is no secret: readers of a locked key see it. */
    void requireUser(Caller caller, Tree tree) {
        if (!isUsableBy(caller, tree)) {
            tree.require(caller, Tree.WRITE, KeyRange.ALL);
        }
    }

    static Value encode(String id, String owner, Terms terms) {
        return new ValueWriter(VERSION).text(id).text(owner).text(terms.name).text(terms.node).choice(terms.behavior)
                .duration(terms.lockDelay).text(terms.ttl).texts(terms.nodeChecks).texts(terms.serviceChecks).toValue();
    }

    static Session decode(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        Session session = new Session(reader.text("id"), reader.text("owner"),
                new Terms(reader.text("name"), reader.text("node"), reader.choice("behavior", Behavior.class),
                        reader.duration("lock delay"), reader.text("ttl"), reader.texts("node checks"),
                        reader.texts("service checks")),
                stored.created().value());
        reader.end();
        return session;
    }
}
