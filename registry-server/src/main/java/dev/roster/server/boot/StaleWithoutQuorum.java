package dev.roster.server.boot;

import dev.roster.server.cluster.ClientGate;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.concurrent.CompletableFuture;

/**
 * The store for protocols that deliver configuration by linearizable reads, because their clients fetch only once after a
 * change. While no quorum works, those reads get this member's replica, so that applications can still start. Never use it
 * to decide a write.
 */
final class StaleWithoutQuorum extends ForwardingStore {

    private final ClientGate gate;

    StaleWithoutQuorum(Store store, ClientGate gate) {
        super(store);
        this.gate = gate;
    }

    @Override
    public CompletableFuture<ReadView> linearizableView() {
        return gate.servesWithoutQuorum() ? CompletableFuture.completedFuture(view()) : super.linearizableView();
    }
}
