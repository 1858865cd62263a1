package dev.roster.server.rollout.watch;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.start.FailedStart;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A publication after which requests began to fail. An item has at most one, in
 * {@code config/regressions/<namespace>/<item>}.
 *
 * @param notUndoneBecause null if all of it was undone, or if the namespace has no automatic undo
 * @param atStart whether it stands for a {@link FailedStart} instead; those are not stored here
 */
public record Regression(ItemKey item, long version, ServiceName service, Instant at, String evidence, boolean undone,
        @Nullable String notUndoneBecause, boolean atStart) {

    private static final String PREFIX = "config/regressions/";
    private static final int FORMAT = 1;

    /** The keys of all regressions. */
    public static final KeyRange ALL = KeyRange.prefix(PREFIX);

    /** Returns those of a namespace that need attention and that the caller may read, the newest first. */
    public static List<Regression> open(ReadView view, Caller caller, NamespaceName namespace) {
        return view.read(KeyRange.prefix(PREFIX + namespace + '/'), Integer.MAX_VALUE).keys().stream()
                .map(Regression::read)
                .filter(one -> (one.undone || one.isCurrent(view)) && caller.may(Role.READER, one.item.place())
                        && caller.may(Role.READER, one.serviceKey().place()))
                .sorted(Comparator.comparing(Regression::at).reversed()).toList();
    }

    /** Returns the failed starts that need attention and that the caller may read, the newest first. */
    public static Stream<Regression> ofStarts(ReadView view, Caller caller, NamespaceName namespace) {
        return FailedStart.open(view, namespace).stream().filter(one -> {
            ApplicationName application = one.setup().application();
            return ServiceName.isValid(application.name()) && caller.may(Role.READER, one.blame().item().place())
                    && ApplicationItems.showsClient(caller, one.blame().item().place(), application.name());
        }).map(one -> new Regression(one.blame().item(), one.version(),
                new ServiceName(one.setup().application().name()), one.at(),
                one.evidence(), false, null, true));
    }

    static Optional<Regression> find(ReadView view, ItemKey item) {
        return view.find(key(item)).map(Regression::read);
    }

    ServiceKey serviceKey() {
        return new ServiceKey(item.namespace(), service);
    }

    boolean isCurrent(ReadView view) {
        return new ConfigView(view).findRelease(item).filter(current -> current.entry().version() == version)
                .isPresent();
    }

    static Key key(ItemKey item) {
        return Key.of(PREFIX + item);
    }

    Value write() {
        return new ValueWriter(FORMAT).number(version).text(service.value()).instant(at).text(evidence).flag(undone)
                .optionalText(notUndoneBecause).toValue();
    }

    /** Decodes a key of {@link #ALL}. */
    public static Regression read(KeyValue stored) {
        String[] names = stored.key().utf8().substring(PREFIX.length()).split("/", -1);
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        Regression regression = new Regression(new ItemKey(new NamespaceName(names[0]), new ItemName(names[1])),
                reader.number("version"), new ServiceName(reader.text("service")), reader.instant("at"),
                reader.text("evidence"), reader.flag("undone"), reader.optionalText("notUndoneBecause"), false);
        reader.end();
        return regression;
    }
}
