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
 * What holds locks. It never changes.
 *
 * @param id a UUID in lower case
 * @param owner the name of the caller that created it
 * @param created the revision that did so
 */
public record Session(String id, String owner, Terms terms, long created) {

    /** Most locks of a session. It ends in one transaction, in which each takes four operations. */
    static final int MAX_LOCKS = 200;

    private static final int MAX_CHECKS = 16;
    private static final int MAX_TEXT_LENGTH = 512;
    private static final int VERSION = 1;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** What becomes of the keys that a session holds when it ends. */
    public enum Behavior {
        RELEASE, DELETE
    }

    /**
     * What a client asks for.
     *
     * @param node whose checks are meant
     * @param lockDelay for which nobody can lock its keys after its end
     * @param ttl as the client wrote it, only to be told again
     * @param nodeChecks ids of checks; the session ends when one is critical or gone
     * @param serviceChecks more of them, which clients tell apart
     */
    public record Terms(String name, String node, Behavior behavior, Duration lockDelay, String ttl,
            List<String> nodeChecks,
            List<String> serviceChecks) {

        /** Stands for the agent on the node. There is none, so it never fails. */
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

        /** Returns the checks that can fail. */
        public List<String> checks() {
            return Stream.concat(nodeChecks.stream(), serviceChecks.stream())
                    .filter(check -> !check.equals(AGENT_CHECK)).toList();
        }
    }

    static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    /** Refuses who may not use, renew or end it. Its id is no secret: whoever reads a locked key sees it. */
    void requireUser(Caller caller, Tree tree) {
        if (!caller.name().equals(owner)) {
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
