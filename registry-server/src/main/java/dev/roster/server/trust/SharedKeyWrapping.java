package dev.roster.server.trust;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.secret.KeyWrapping;
import dev.roster.server.config.secret.MasterKeyUnavailableException;
import dev.roster.server.config.secret.SecretVault.Sample;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Refuses to wrap a data key that most voters could not unwrap, so that one member's wrong master key cannot lock the
 * others out. Members ask each other to try the wrapped key, which also works with a key management service. Thread-safe.
 */
public final class SharedKeyWrapping implements KeyWrapping {
    private static final String SUBJECT = "secrets/unwraps";
    private static final int VERSION = 1;

    private final KeyWrapping own;
    private final Peers peers;
    private final ClusterView cluster;

    /** The master keys that failed when they were last tried, by id. */
    private volatile Map<String, KeyProblem> failing = Map.of();

    /** Id of the master key that the voters have accepted since the last check: a rotation wraps many data keys. */
    private volatile String accepted = "";

    /** What the voters say about a key. One that is unreachable is in neither list. */
    record Poll(int voters, List<String> having, List<String> lacking) {

        boolean majorityHasIt() {
            return having.size() > voters / 2;
        }

        boolean majorityMayHaveIt() {
            return voters == 0 || voters - lacking.size() > voters / 2;
        }
    }

    public SharedKeyWrapping(KeyWrapping own, Peers peers, ClusterView cluster) {
        this.own = own;
        this.peers = peers;
        this.cluster = cluster;
    }

    /** Starts responding to the other members. A key that has just failed is not tried again, because that may be slow. */
    public void open() {
        peers.answer(SUBJECT, request -> {
            ValueReader reader = new ValueReader(request, VERSION);
            Sample sample = new Sample(new Wrapped(reader.text("masterKey"), reader.value("bytes")),
                    reader.value("context"));
            return new byte[]{(byte) (!failing.containsKey(sample.masterKey()) && attempt(sample).isEmpty() ? 1 : 0)};
        });
    }

    @Override
    public String current() {
        return own.current();
    }

    @Override
    public Wrapped wrap(byte[] key, byte[] context) {
        Wrapped wrapped = own.wrap(key, context);
        if (wrapped.masterKey().equals(accepted)) {
            return wrapped;
        }
        Poll poll = poll(new Sample(wrapped, Value.of(context)), true);
        if (!poll.majorityMayHaveIt()) {
            throw new MasterKeyUnavailableException("this member's current master key " + wrapped.masterKey()
                    + " is missing on " + String.join(", ", poll.lacking())
                    + ". Give it to all members, or correct the keys of " + peers.self(), null);
        }
        accepted = wrapped.masterKey();
        return wrapped;
    }

    @Override
    public byte[] unwrap(Wrapped wrapped, byte[] context) {
        return own.unwrap(wrapped, context);
    }

    @Override
    public void renew() {
        own.renew();
    }

    /** Tries the samples with the keys that this member has now, and returns why each one fails that does. */
    Map<Sample, KeyProblem> check(List<Sample> samples) {
        accepted = "";
        Map<Sample, KeyProblem> problems = new LinkedHashMap<>();
        samples.forEach(sample -> attempt(sample).ifPresent(problem -> problems.put(sample, problem)));
        Map<String, KeyProblem> byId = new TreeMap<>();
        problems.forEach((sample, problem) -> byId.put(sample.masterKey(), problem));
        failing = byId;
        return problems;
    }

    /** Returns the ids of the master keys that failed in the last check. */
    public List<String> missing() {
        return List.copyOf(failing.keySet());
    }

    /** Returns why they failed. */
    public List<KeyProblem> problems() {
        return List.copyOf(failing.values());
    }

    private Optional<KeyProblem> attempt(Sample sample) {
        try {
            var _ = own.unwrap(sample.wrapped(), sample.context().toBytes());
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(KeyProblem.of(sample.masterKey(), e));
        }
    }

    /** @param here whether this member can unwrap it */
    Poll poll(Sample sample, boolean here) {
        byte[] request = new ValueWriter(VERSION).text(sample.masterKey()).value(sample.wrapped().bytes())
                .value(sample.context()).toBytes();
        List<ClusterMember> voters = cluster.state().members().stream().filter(ClusterMember::voter).toList();
        Map<String, CompletableFuture<byte[]>> answers = new LinkedHashMap<>();
        for (ClusterMember voter : voters) {
            if (voter.id().equals(peers.self())) {
                answers.put(voter.id(), CompletableFuture.completedFuture(new byte[]{(byte) (here ? 1 : 0)}));
            } else if (voter.reachable()) {
                answers.put(voter.id(), peers.ask(voter.id(), SUBJECT, request).exceptionally(_ -> new byte[0]));
            }
        }
        List<String> having = new ArrayList<>();
        List<String> lacking = new ArrayList<>();
        answers.forEach((voter, pending) -> {
            byte[] answer = pending.join();
            if (answer.length > 0) {
                (answer[0] == 1 ? having : lacking).add(voter);
            }
        });
        return new Poll(voters.size(), having, lacking);
    }
}
