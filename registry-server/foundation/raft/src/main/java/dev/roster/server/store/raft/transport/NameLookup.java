package dev.roster.server.store.raft.transport;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Resolves host names without blocking the caller. It caches nothing, but callers share a lookup that is in progress,
 * so a slow DNS server holds one thread for each name. Thread-safe.
 */
final class NameLookup {

    /** A blocking resolver, such as {@link InetAddress#getAllByName}. */
    @FunctionalInterface
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final Resolver resolver;
    private final Executor threads;
    private final Map<String, CompletableFuture<List<InetAddress>>> running = new ConcurrentHashMap<>();

    NameLookup(Resolver resolver, Executor threads) {
        this.resolver = resolver;
        this.threads = threads;
    }

    static boolean isLiteral(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    /** Returns the addresses of a host; none if it does not resolve. */
    CompletableFuture<List<InetAddress>> resolve(String host) {
        CompletableFuture<List<InetAddress>> lookup = new CompletableFuture<>();
        CompletableFuture<List<InetAddress>> earlier = running.putIfAbsent(host, lookup);
        if (earlier != null) {
            return earlier.copy();
        }
        threads.execute(() -> {
            List<InetAddress> addresses = List.of();
            try {
                addresses = addressesOf(host);
            } finally {
                running.remove(host);
                lookup.complete(addresses);
            }
        });
        return lookup.copy();
    }

    private List<InetAddress> addressesOf(String host) {
        try {
            // Some DNS servers return the wildcard address for unknown names; connecting to it reaches this host.
            return List.of(resolver.resolve(host)).stream()
                    .filter(address -> !address.isAnyLocalAddress() || isLiteral(host)).toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
