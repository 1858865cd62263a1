package dev.roster.server.cluster;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** The peers of a single member. Unlike real ones, they register no handler. */
public final class NoPeers implements Peers {
    @Override
    public String self() {
        return "a";
    }

    @Override
    public Set<String> others() {
        return Set.of();
    }

    @Override
    public void answer(String subject, UnaryOperator<byte[]> answer) {}

    @Override
    public CompletableFuture<byte[]> ask(String member, String subject, byte[] question) {
        throw new AssertionError(member);
    }
}
