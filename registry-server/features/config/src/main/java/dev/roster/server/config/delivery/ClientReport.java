package dev.roster.server.config.delivery;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * An application's report on all items that it subscribes to in a namespace.
 *
 * @param namespace where they are
 * @param client the reporting application instance
 * @param application its name, at most {@value #MAX_NAME} characters, null if not reported
 * @param healthy whether the application considers itself healthy
 * @param items 1 to {@value #MAX_ITEMS}, each once
 * @param service the service that it is registered as, null if not reported
 * @param instance its id in the registry, null if not reported
 */
public record ClientReport(NamespaceName namespace, ClientName client, @Nullable String application,
        boolean healthy, List<ItemReport> items, @Nullable String service, @Nullable String instance) {

    public static final int MAX_NAME = 128;

    /**
     * Limit (Configuration): Items in a client's report.
     *
     * <p>An application with 20 profiles requests 42.
     */
    public static final int MAX_ITEMS = 100;

    /** Rejects an empty or oversized report with {@link InvalidArgumentException}. */
    public ClientReport {
        if (application != null && (application.isBlank() || application.length() > MAX_NAME)) {
            throw new InvalidArgumentException("application", application, "1 to " + MAX_NAME + " characters");
        }
        if (instance != null) {
            ClientName.check("instance", instance);
        }
        if (items.isEmpty() || items.size() > MAX_ITEMS) {
            throw new InvalidArgumentException("items", items.size() + " items", "1 to " + MAX_ITEMS + " items");
        }
        Set<Object> names = new HashSet<>();
        for (ItemReport item : items) {
            if (!names.add(item.item())) {
                throw new InvalidArgumentException("items", item.item(), "each item once");
            }
        }
        items = List.copyOf(items);
    }

    /** Creates the report of a client that names no registered instance. */
    public ClientReport(NamespaceName namespace, ClientName client, @Nullable String application, boolean healthy,
            List<ItemReport> items) {
        this(namespace, client, application, healthy, items, null, null);
    }

    ClientKey key() {
        return new ClientKey(application, client);
    }

    ClientReport withItems(List<ItemReport> others) {
        return new ClientReport(namespace, client, application, healthy, others, service, instance);
    }

    /** Returns the most urgent state among the items that exist for the client. */
    DeliveryState state(ToLongFunction<ItemKey> rotatedAt) {
        return items.stream().filter(item -> item.fetched() > 0 || !item.errors().isEmpty())
                .map(item -> item.after(rotatedAt.applyAsLong(new ItemKey(namespace, item.item()))).state())
                .min(Comparator.naturalOrder()).orElse(DeliveryState.LOADED);
    }

    /**
     * The state of one item in an application.
     *
     * @param item the item
     * @param fetched the version that it has fetched last, 0 if the item does not exist for it
     * @param applied the version that it uses, 0 for none
     * @param errors why the fetched version was not applied, or only partly; at most {@value #MAX_ERRORS}
     * @param properties the states of its properties; rejected ones count as errors if there are no others
     * @param revision the item's revision as the application has applied it, 0 if not reported
     * @param rotatedAt the revision of the item's last rotation; 0 if there was none, or until {@link #after} has set it
     */
    public record ItemReport(ItemName item, long fetched, long applied, List<BindingError> errors,
            PropertyStates properties, long revision, long rotatedAt) {

        /** Limit (Configuration): Errors reported for an item. */
        public static final int MAX_ERRORS = 20;

        /** Rejects negative versions and too many errors with {@link InvalidArgumentException}. */
        public ItemReport {
            check("fetchedVersion", fetched);
            check("appliedVersion", applied);
            if (revision < 0) {
                throw new InvalidArgumentException("appliedRevision", revision, "the revision of the item");
            }
            if (errors.size() > MAX_ERRORS) {
                throw new InvalidArgumentException("errors", errors.size() + " errors",
                        "at most " + MAX_ERRORS + " errors");
            }
            errors = errors.isEmpty() ? rejections(properties) : List.copyOf(errors);
        }

        /** Creates a report without a revision. */
        public ItemReport(ItemName item, long fetched, long applied, List<BindingError> errors,
                PropertyStates properties) {
            this(item, fetched, applied, errors, properties, 0, 0);
        }

        /** Creates a report that says nothing about properties. */
        public ItemReport(ItemName item, long fetched, long applied, List<BindingError> errors) {
            this(item, fetched, applied, errors, PropertyStates.NOT_REPORTED);
        }

        ItemReport with(List<BindingError> otherErrors, PropertyStates otherProperties) {
            return new ItemReport(item, fetched, applied, otherErrors, otherProperties, revision, rotatedAt);
        }

        /** Returns this report with the revision that the application has applied. */
        public ItemReport at(long appliedRevision) {
            return new ItemReport(item, fetched, applied, errors, properties, appliedRevision, rotatedAt);
        }

        /** Returns what this report means after a rotation. What was in effect before it may no longer be. */
        ItemReport after(long rotation) {
            if (rotation == 0) {
                return this;
            }
            ItemReport compared = new ItemReport(item, fetched, applied, errors, properties, revision, rotation);
            return compared.hasOlderSecrets() ? compared.with(errors, properties.unconfirmed()) : compared;
        }

        /** Returns whether the application is known to lack the last rotation. */
        public boolean hasOlderSecrets() {
            return revision > 0 && revision < rotatedAt;
        }

        /** Returns the most urgent state. */
        public DeliveryState state() {
            return errors.isEmpty() ? properties.worst() : DeliveryState.REJECTED;
        }

        /** Returns false if there are errors, a rotation or restart is due, or a property changed by the version is overridden. */
        boolean isApplied() {
            return !hasOlderSecrets() && switch (state()) {
                case REJECTED, NEEDS_RESTART -> false;
                case OVERRIDDEN -> !overridesChange();
                case UNKNOWN, LOADED, NOT_USED, IN_EFFECT -> true;
            };
        }

        /** Returns whether the application runs with all that a version has changed. */
        public boolean hasTried(long version) {
            return applied == version && errors.isEmpty() && !changeAwaitsRestart() && !overridesChange();
        }

        /** Returns whether a property that the applied version changed is overridden. */
        boolean overridesChange() {
            return properties.overriddenVersion() > 0 && properties.overriddenVersion() >= applied;
        }

        /** Returns whether a restart is due, unless it is known that only earlier versions need it. */
        public boolean changeAwaitsRestart() {
            return state() == DeliveryState.NEEDS_RESTART
                    && (properties.version() == 0 || properties.version() >= applied);
        }

        private static List<BindingError> rejections(PropertyStates properties) {
            return properties.listed().stream().filter(one -> one.state() == DeliveryState.REJECTED).limit(MAX_ERRORS)
                    .map(one -> new BindingError(one.name(),
                            one.detail() == null || one.detail().isBlank() ? "rejected" : one.detail()))
                    .toList();
        }

        /**
         * Returns whether the application uses an older version or has not applied its own. A version newer than the current one
         * comes from a gray release and is not outdated.
         */
        boolean isBehind(long currentVersion) {
            return applied < currentVersion || !isApplied();
        }

        private static void check(String field, long version) {
            if (version < 0) {
                throw new InvalidArgumentException(field, version, "the number of a version, or 0 for none");
            }
        }
    }

    /**
     * A part of a document that an application could not apply.
     *
     * @param property name of the property, to {@value #MAX_CHARACTERS} characters, empty if it is not about one
     * @param message what is wrong, 1 to {@value #MAX_CHARACTERS} characters
     */
    public record BindingError(String property, String message) {

        /** Maximum length of the property name and the message. */
        public static final int MAX_CHARACTERS = 500;

        /** Rejects a blank message and overlong texts with {@link InvalidArgumentException}. */
        public BindingError {
            if (property.length() > MAX_CHARACTERS) {
                throw new InvalidArgumentException("property", property, "at most " + MAX_CHARACTERS + " characters");
            }
            if (message.isBlank() || message.length() > MAX_CHARACTERS) {
                throw new InvalidArgumentException("message", message, "1 to " + MAX_CHARACTERS + " characters");
            }
        }
    }
}
