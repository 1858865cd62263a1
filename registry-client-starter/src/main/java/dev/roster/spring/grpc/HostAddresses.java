package dev.roster.spring.grpc;

import io.grpc.NameResolver;
import io.grpc.SynchronizationContext;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The IP addresses of instances' hosts, which gRPC's transports do not look up themselves. Each name is looked up on its
 * own, so a slow one delays neither other instances nor a drain. Use it only in the channel's synchronization context.
 */
final class HostAddresses {
    private static final long RETRY_SECONDS = 5;
    private static final Pattern LITERAL = Pattern.compile(
            "((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)|\\[?[\\p{XDigit}:]*:[\\p{XDigit}:.]*]?");

    private final Dns dns;
    private final NameResolver.Args channel;
    private final Executor lookups;
    private final Runnable onChange;
    private final Map<String, List<InetAddress>> known = new HashMap<>();
    private final Set<String> pending = new HashSet<>();
    private Set<String> wanted = Set.of();
    private SynchronizationContext.@Nullable ScheduledHandle retry;

    /** The name service; it may block. */
    interface Dns {
        List<InetAddress> addressesOf(String host) throws UnknownHostException;
    }

    HostAddresses(Dns dns, NameResolver.Args channel, Executor lookups, Runnable onChange) {
        this.dns = dns;
        this.channel = channel;
        this.lookups = lookups;
        this.onChange = onChange;
    }

    /** Looks up the new hosts, and forgets all that are not among these. */
    void keep(Set<String> hosts) {
        wanted = hosts;
        known.keySet().retainAll(hosts);
        for (String host : hosts) {
            if (LITERAL.matcher(host).matches()) {
                known.computeIfAbsent(host, this::find);
            } else if (!known.containsKey(host)) {
                lookUp(host);
            }
        }
        if (hosts.isEmpty() && retry != null) {
            retry.cancel();
        }
    }

    /** Returns null until the first lookup has ended, and no addresses for an unknown host. */
    @Nullable
    List<InetAddress> of(String host) {
        return known.get(host);
    }

    /** Looks up all names again. One that has become unknown keeps its last addresses. */
    void refresh() {
        wanted.stream().filter(host -> !LITERAL.matcher(host).matches()).forEach(this::lookUp);
    }

    private void lookUp(String host) {
        if (pending.add(host)) {
            lookups.execute(() -> {
                List<InetAddress> found = find(host);
                channel.getSynchronizationContext().execute(() -> accept(host, found));
            });
        }
    }

    private List<InetAddress> find(String host) {
        try {
            return dns.addressesOf(host);
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    private void accept(String host, List<InetAddress> found) {
        pending.remove(host);
        if (!wanted.contains(host)) {
            return;
        }
        if (found.isEmpty() && (retry == null || !retry.isPending())) {
            retry = channel.getSynchronizationContext().schedule(this::refresh, RETRY_SECONDS, TimeUnit.SECONDS,
                    channel.getScheduledExecutorService());
        }
        List<InetAddress> before = known.get(host);
        if (before == null || (!found.isEmpty() && !Set.copyOf(found).equals(Set.copyOf(before)))) {
            known.put(host, found);
            onChange.run();
        }
    }
}
