package dev.roster.server.boot;

import dev.roster.server.cluster.Peers;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** Adapts the Raft engine's messaging to {@link Peers}. */
final class EnginePeers implements Peers {

    /** A healthy member responds within milliseconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final AtomixReplicator engine;
    private final Executor executor;

    /** @param executor handles requests, which may block */
    EnginePeers(AtomixReplicator engine, Executor executor) {
        this.engine = engine;
        this.executor = executor;
    }

    @Override
    public String self() {
        return engine.member();
    }

    @Override
    public Set<String> others() {
        return engine.peers();
    }

    @Override
    public void answer(String subject, UnaryOperator<byte[]> answer) {
        engine.answerPeers(subject, answer, executor);
    }

    @Override
    public CompletableFuture<byte[]> ask(String member, String subject, byte[] question) {
        return engine.askPeer(member, subject, question, TIMEOUT);
    }

    @Override
    public CompletableFuture<byte[]> askConstant(String member, String subject) {
        return engine.askPeerForConstant(member, subject, TIMEOUT);
    }
}
