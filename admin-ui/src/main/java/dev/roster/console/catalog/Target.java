package dev.roster.console.catalog;

import dev.roster.console.layout.Address;
import java.util.List;
import java.util.stream.Stream;

/**
 * An application with its active profiles. Together they decide which items count.
 *
 * @param profiles later ones override earlier ones; empty if none is active
 */
record Target(String application, List<String> profiles) {
    /** The item that all applications read. */
    static final String SHARED = "application";

    /** What Spring calls the profile that is there when none is active. */
    private static final String DEFAULT_PROFILE = "default";

    /** Reads the fields of a form; profiles are separated by commas. */
    static Target parse(String application, String profiles) {
        List<String> active = Stream.of(profiles.split(",", -1)).map(String::strip).filter(name -> !name.isEmpty())
                .toList();
        return new Target(application.strip(), active.equals(List.of(DEFAULT_PROFILE)) ? List.of() : active);
    }

    /** The profiles as addresses have them. Never empty, which would mean those of the clients. */
    public String profilesParameter() {
        return profiles.isEmpty() ? DEFAULT_PROFILE : String.join(",", profiles);
    }

    /** The address of a page for this application and these profiles. */
    public Address on(Address page) {
        return page.with("application", application).with("profiles", profilesParameter());
    }

    /** Such as {@code orders (eu, cloud)}. */
    public String label() {
        return profiles.isEmpty() ? application : application + " (" + String.join(", ", profiles) + ")";
    }
}
