package dev.roster.server.manifest;

import dev.roster.api.deletion.Deletion;
import dev.roster.api.environment.EnvironmentSettings;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.environment.Environment;
import dev.roster.server.manifest.SectionMapper.Desired;
import dev.roster.server.namespaces.EnvironmentDeletions;
import dev.roster.server.namespaces.Environments;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Store;
import io.grpc.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * The record of a namespace. Unlike in other sections, an omitted field keeps its value, so that files which do not know
 * {@code production} cannot take it away. The form leaves out what the name suggests.
 */
record EnvironmentMapper(Environments environments, EnvironmentDeletions deletions, Store store, InstantSource clock)
        implements
            SectionMapper {
    static final List<String> FIELDS = List.of("order", "production", "copiesMayTake", "expiresAt");

    @Override
    public Optional<Object> find(Caller caller, ObjectId id) {
        return Optional.of(Environment.find(store.view(), id.namespace()).orElseGet(() -> suggested(id.namespace())))
                .filter(one -> one.deleted() == null).map(EnvironmentMapper::form);
    }

    @Override
    public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
        NamespaceName name = id.namespace();
        Instant now = clock.instant();
        EnvironmentSettings settings = new EnvironmentSettings(value.find("order").map(YamlValue::integer).orElse(null),
                value.find("production").map(YamlValue::flag).orElse(null),
                value.find("expiresAt").map(field -> ttl(field, now)).orElse(null),
                value.find("copiesMayTake").map(field -> field.items().stream()
                        .map(item -> item.choice(dev.roster.api.environment.Environment.Extra.class)).toList())
                        .orElse(null));
        Environment next;
        try {
            next = environments.check(caller, name, settings, now);
        } catch (InvalidArgumentException e) {
            throw e.field().equals("ttl")
                    ? value.find("expiresAt").orElse(value)
                            .mistake("expiresAt can be at most 366 days ahead, and must be"
                                    + " 'never' for a production environment and the default one")
                    : e;
        }
        Instant expiry = next.expiresAt();
        if (expiry != null) {
            Environments.find(store.view(), name).filter(one -> one.expiresAt() == null && one.deleted() == null)
                    .flatMap(one -> deletions.describeExpiry(store.view(), one, expiry))
                    .ifPresent(context::requireConfirmed);
        }
        return new Desired(form(next), () -> environments.put(caller, name, settings, now));
    }

    private static Duration ttl(YamlValue field, Instant now) {
        if (field.text().equals("never")) {
            return Duration.ZERO;
        }
        try {
            return Optional.of(Duration.between(now, Instant.parse(field.text()))).filter(Duration::isPositive)
                    .orElseThrow(() -> field.expected("a time in the future, or never"));
        } catch (DateTimeParseException e) {
            throw field.expected("a time such as 2027-01-31T12:00:00Z, or never");
        }
    }

    @Override
    public Optional<Deletion> deletion(Caller caller, ObjectId id) {
        return Optional.of(deletions.preview(caller, id.namespace(), false));
    }

    @Override
    public void delete(Caller caller, ObjectId id) {
        deletions.delete(caller, id.namespace(), false);
    }

    private static Environment suggested(NamespaceName name) {
        return Environment.suggested(name, Instant.EPOCH, null);
    }

    private static Object form(Environment environment) {
        Environment usual = suggested(environment.name());
        boolean production = environment.production();
        return new ExportedForm()
                .with("order", environment.order(), production == usual.production() ? usual.order() : null)
                .with("production", production, usual.production() ? null : false)
                .with("copiesMayTake", environment.copiesMayTake().stream().sorted()
                        .map(extra -> extra.name().toLowerCase(Locale.ROOT)).toList(), List.of())
                .with("expiresAt", Objects.toString(environment.expiresAt(), null), null).build();
    }
}
