package dev.roster.spring.config;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of configuration that was published while the application runs. Published as an application event, on the
 * refresh thread; exceptions from listeners are logged.
 */
public sealed interface RosterConfigEvent {

    /**
     * Returns the affected versions, by item name ({@code namespace/name} for items of another namespace than the
     * application's); 0 stands for an item that no longer exists.
     */
    Map<String, Long> versions();

    /**
     * The application has applied the versions.
     *
     * @param versions the versions
     * @param changed names of the properties whose values changed, possibly none
     */
    record Applied(Map<String, Long> versions, Set<String> changed) implements RosterConfigEvent {
        public Applied {
            versions = Collections.unmodifiableMap(new TreeMap<>(versions));
            changed = Collections.unmodifiableSet(new TreeSet<>(changed));
        }
    }

    /**
     * The application could not apply the versions, and keeps its previous configuration.
     *
     * @param versions the versions
     * @param problems the properties at fault, where known
     * @param failure the exception
     */
    record Rejected(Map<String, Long> versions, List<Problem> problems, RuntimeException failure)
            implements
                RosterConfigEvent {
        public Rejected {
            versions = Collections.unmodifiableMap(new TreeMap<>(versions));
            problems = List.copyOf(problems);
        }

        /** Leaves out the failure's message, which may quote a secret. */
        @Override
        public String toString() {
            return "Rejected[versions=" + versions + ", problems=" + problems + ", failure="
                    + failure.getClass().getName() + "]";
        }
    }

    /**
     * A property that is invalid for the application. The value is omitted, since it may be a secret.
     *
     * @param property name of the property
     * @param origin item, version, line and column of the value; null if unknown
     * @param reason what is wrong with it
     */
    record Problem(String property, @Nullable String origin, String reason) {
        @Override
        public String toString() {
            return property + (origin == null ? "" : " (" + origin + ")") + ": " + reason;
        }
    }
}
