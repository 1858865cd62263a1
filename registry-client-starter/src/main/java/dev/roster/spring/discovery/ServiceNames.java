package dev.roster.spring.discovery;

import java.util.List;

/**
 * The names of all services, as the application has last seen them.
 *
 * @param changes how often they have changed. A gateway ignores a heartbeat whose value equals the one before, even if it
 *     has read other names in between.
 */
record ServiceNames(List<String> names, long changes) {

    ServiceNames {
        names = List.copyOf(names);
    }

    ServiceNames with(List<String> current) {
        return current.equals(names) ? this : new ServiceNames(current, changes + 1);
    }
}
