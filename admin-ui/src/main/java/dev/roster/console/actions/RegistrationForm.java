package dev.roster.console.actions;

import dev.roster.api.registry.Check;
import dev.roster.api.registry.CheckRegistration;
import dev.roster.api.registry.GrpcProbe;
import dev.roster.api.registry.HttpProbe;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceOverride;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.ProbeTls;
import dev.roster.api.registry.StatusSource;
import dev.roster.api.registry.TcpProbe;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A persistent instance with its checks as the fields of a form. Those of a check begin with {@code check1.} and so on. */
record RegistrationForm(Fields fields) {
    /** As many as the server takes. */
    private static final int MAX_CHECKS = 8;

    /** Filled with what was registered. What an operator has set hides the instance's own value, which is left empty. */
    static RegistrationForm of(Instance instance) {
        InstanceOverride word = instance.override();
        Map<String, String> metadata = new HashMap<>(instance.metadata());
        if (word != null) {
            metadata.keySet().removeAll(word.metadata().keySet());
        }
        RegistrationForm form = new RegistrationForm(new Fields(Map.of()).set("service", instance.service())
                .set("id", instance.id()).set("host", instance.host()).set("port", instance.port())
                .set("secure", instance.secure()).set("ports", instance.ports()).set("zone", instance.zone())
                .set("cluster", instance.cluster()).set("version", instance.version())
                .set("tags", String.join("\n", instance.tags())).set("metadata", metadata)
                .set("weight", word != null && word.weight() != null ? null : instance.weight()));
        for (int i = 0; i < instance.checks().size(); i++) {
            form.fill(prefix(i), instance.checks().get(i));
        }
        return form;
    }

    /** The prefixes of the checks that are filled in, and of one more if there is room. */
    public List<String> checks() {
        int last = IntStream.range(0, MAX_CHECKS).filter(i -> fields.has(prefix(i) + "kind")).max().orElse(-1);
        return IntStream.range(0, Math.min(MAX_CHECKS, last + 2)).mapToObj(RegistrationForm::prefix).toList();
    }

    /**
     * Reads it; flaws are noted in the fields.
     *
     * @param stored the instance that it replaces, null if there is none
     */
    InstanceRegistration read(@Nullable Instance stored) {
        fields.require("service", "id", "host", "port");
        return new InstanceRegistration(fields.text("host"), fields.whole("port"), fields.has("secure"),
                fields.numbers("ports"), true, null,
                stored != null && stored.statusSource() == StatusSource.REGISTERED ? stored.status() : null,
                fields.text("zone"), fields.text("cluster"), fields.text("version"), fields.lines("tags"),
                fields.decimal("weight"), fields.pairs("metadata", stored == null ? Map.of() : stored.metadata()),
                checks().stream().filter(at -> fields.has(at + "kind")).map(this::readCheck).toList());
    }

    private CheckRegistration readCheck(String at) {
        String kind = fields.get(at + "kind");
        String id = Objects.requireNonNullElse(fields.text(at + "name"), kind);
        Duration removal = fields.seconds(at + "deregisterAfter");
        Duration interval = fields.seconds(at + "interval");
        if (kind.equals("ttl")) {
            fields.require(at + "interval");
            return new CheckRegistration(id, interval, null, null, null, null, null, null, null, null, removal);
        }
        Integer port = fields.whole(at + "probePort");
        String target = fields.text(at + "target");
        ProbeTls tls = fields.has(at + "tls")
                ? new ProbeTls(fields.text(at + "ca"), fields.text(at + "serverName"),
                        !fields.get(at + "tls").equals("unverified"))
                : null;
        return new CheckRegistration(id, null, kind.equals("tcp") ? new TcpProbe(port) : null,
                kind.equals("http") ? new HttpProbe(target, port, tls) : null,
                kind.equals("grpc") ? new GrpcProbe(target, port, tls) : null, interval, fields.seconds(at + "timeout"),
                fields.whole(at + "successes"), fields.whole(at + "failures"), null, removal);
    }

    private void fill(String at, Check check) {
        fields.set(at + "name", check.id()).set(at + "interval", check.interval()).set(at + "timeout", check.timeout())
                .set(at + "successes", check.successes()).set(at + "failures", check.failures())
                .set(at + "deregisterAfter", check.deregisterAfter());
        if (check.http() != null) {
            fillProbe(at, "http", check.http().port(), check.http().path(), check.http().tls());
        } else if (check.grpc() != null) {
            fillProbe(at, "grpc", check.grpc().port(), check.grpc().service(), check.grpc().tls());
        } else if (check.tcp() != null) {
            fillProbe(at, "tcp", check.tcp().port(), null, null);
        } else {
            fields.set(at + "kind", "ttl").set(at + "interval", check.ttl());
        }
    }

    private void fillProbe(String at, String kind, @Nullable Integer port, @Nullable String target,
            @Nullable ProbeTls tls) {
        fields.set(at + "kind", kind).set(at + "probePort", port).set(at + "target", target);
        if (tls != null) {
            fields.set(at + "tls", Boolean.FALSE.equals(tls.verify()) ? "unverified" : "verified")
                    .set(at + "ca", tls.ca())
                    .set(at + "serverName", tls.serverName());
        }
    }

    private static String prefix(int index) {
        return "check" + (index + 1) + ".";
    }
}
