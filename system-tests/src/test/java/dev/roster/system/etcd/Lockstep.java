package dev.roster.system.etcd;

import static dev.roster.system.etcd.RandomRequests.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.TextFormat;
import dev.roster.etcd.CompactionRequest;
import dev.roster.etcd.DeleteRangeRequest;
import dev.roster.etcd.HeaderResponse;
import dev.roster.etcd.LeaseLeasesResponse;
import dev.roster.etcd.LeaseRef;
import dev.roster.etcd.LeaseTimeToLiveResponse;
import dev.roster.etcd.PutRequest;
import dev.roster.etcd.ResponseHeader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sends each request to etcd and to Roster, and compares the answers field by field, unknown fields included. */
final class Lockstep implements AutoCloseable {

    /** Later ones are mostly consequences. */
    private static final int MAX_DIFFERENCES = 5;

    final GrpcConnection etcd;
    final GrpcConnection roster;
    final Revisions revisions;
    private final List<String> differences = new ArrayList<>();
    private final Map<String, Integer> outcomes = new TreeMap<>();

    /** Begins with one key, no history, and none of the leases that requests name. */
    Lockstep(SideBySide both) throws InterruptedException {
        etcd = new GrpcConnection(both.etcd());
        roster = new GrpcConnection(both.roster());
        revisions = new Revisions(reset(etcd), reset(roster));
    }

    /** Asks both as {@link GrpcConnection#ask} does, and returns whether etcd has carried the request out. */
    boolean ask(String method, Message request, Message answer) throws InterruptedException {
        GrpcConnection.Call ofEtcd = etcd.ask(method, request, answer);
        Message actual = roster.ask(method, revisions.forRoster(request), answer).next();
        Message expected = ofEtcd.next();
        if (revisionOf(expected) > 0 && revisionOf(actual) > 0) {
            revisions.answered(revisionOf(expected), revisionOf(actual));
        }
        count(expected instanceof StringValue refusal ? refusal.getValue() : method, 1);
        compare(request, List.of(expected), List.of(actual));
        return !(expected instanceof StringValue);
    }

    void compare(Message request, List<Message> ofEtcd, List<Message> ofRoster) {
        List<Message> expected = ofEtcd.stream().map(Revisions::withoutIds).map(Lockstep::comparable).toList();
        List<Message> actual = ofRoster.stream().map(revisions::fromRoster).map(Lockstep::comparable).toList();
        if (!expected.equals(actual)) {
            differences.add("%nat revision %d: %s %s%n  etcd:   %s%n  Roster: %s".formatted(revisions.latest(),
                    request.getDescriptorForType().getName(), lines(List.of(request)), lines(expected), lines(actual)));
            assertThat(differences.size()).as("differences").isLessThan(MAX_DIFFERENCES);
        }
    }

    void count(String outcome, int times) {
        outcomes.merge(outcome, times, Integer::sum);
    }

    /** Returns how often each method has succeeded and each refusal was given. */
    Map<String, Integer> outcomes() {
        return outcomes;
    }

    List<String> differences() {
        return differences;
    }

    /** Deletes the keys, which lie in the ranges of other tests. */
    void clear() throws InterruptedException {
        reset(etcd);
        reset(roster);
    }

    @Override
    public void close() {
        etcd.close();
        roster.close();
    }

    private static long reset(GrpcConnection server) throws InterruptedException {
        Message header = HeaderResponse.getDefaultInstance();
        for (long lease : RandomRequests.LEASES) {
            server.ask("Lease/LeaseRevoke", LeaseRef.newBuilder().setID(lease).build(), header).next();
        }
        assertThat(server
                .ask("KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build(), header)
                .next()).hasSameClassAs(header);
        long revision = revisionOf(server.ask("KV/Put", PutRequest.newBuilder().setKey(ZERO).build(), header).next());
        assertThat(
                server.ask("KV/Compact", CompactionRequest.newBuilder().setRevision(revision).build(), header).next())
                .hasSameClassAs(header);
        return revision;
    }

    /** Takes out the time that is left, the order of etcd's hash tables, and the leases of other tests. */
    private static Message comparable(Message answer) {
        return switch (answer) {
            case LeaseTimeToLiveResponse lease -> lease.toBuilder().setTTL(Math.min(1, lease.getTTL())).clearKeys()
                    .addAllKeys(lease.getKeysList().stream().sorted(ByteString.unsignedLexicographicalComparator())
                            .toList())
                    .build();
            case LeaseLeasesResponse all -> all.toBuilder().clearLeases()
                    .addAllLeases(
                            all.getLeasesList().stream().filter(lease -> RandomRequests.LEASES.contains(lease.getID()))
                                    .sorted(Comparator.comparingLong(LeaseRef::getID)).toList())
                    .build();
            default -> answer;
        };
    }

    private static long revisionOf(Message answer) {
        return answer.getField(answer.getDescriptorForType().findFieldByNumber(1)) instanceof ResponseHeader header
                ? header.getRevision()
                : 0;
    }

    private static List<String> lines(List<Message> messages) {
        return messages.stream().map(message -> TextFormat.printer().printToString(message).replaceAll("\\s+", " "))
                .toList();
    }
}
