package dev.roster.server.cluster.bootstrap;

import dev.roster.server.settings.DiscoveryProperties;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** The start of a member with a discovery URL, up to where it knows the others. It gives up after three pauses, which take no time. */
final class Newcomer {
    private final Map<String, String> settings = new HashMap<>();
    private final Path data;
    private Function<String, SSLContext> bundles = name -> {
        throw new AssertionError(name);
    };

    Newcomer(String name, String url, Path directory) throws IOException {
        data = Files.createDirectories(directory.resolve(name));
        with("member", name).with("members-from", url).with("discovery.advertised-address", name + ".test")
                .with("discovery.timeout", "3s");
    }

    /** Sets a property below {@code roster.cluster}. */
    Newcomer with(String property, String value) {
        settings.put("roster.cluster." + property, value);
        return this;
    }

    Newcomer without(String property) {
        settings.remove("roster.cluster." + property);
        return this;
    }

    Newcomer trusting(SSLContext tls) {
        bundles = Map.of("discovery", tls)::get;
        return with("discovery.ssl-bundle", "discovery");
    }

    List<String> start() {
        Binder binder = new Binder(new MapConfigurationPropertySource(settings));
        AtomicLong nanos = new AtomicLong();
        UrlDiscovery discovery = new UrlDiscovery(
                binder.bindOrCreate("roster.cluster.discovery", DiscoveryProperties.class),
                bundles, nanos::get, pause -> nanos.addAndGet(pause.toNanos()));
        return ClusterMembers.of(binder.bindOrCreate("roster", RosterProperties.class).cluster(), data, discovery).all()
                .stream().map(MemberAddress::toString).toList();
    }
}
