package dev.roster.server.config.effective;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A request of a Spring Cloud Config client. In each list, later entries take precedence.
 *
 * @param applications 1 to {@value #MAX_APPLICATIONS} names
 * @param profiles 1 to {@value Target#MAX_PROFILES}; {@code default} stands for none
 * @param labels 1 to {@value #MAX_LABELS}; an empty one stands for none
 */
public record EnvironmentQuery(List<String> applications, List<String> profiles, List<String> labels) {

    static final int MAX_APPLICATIONS = 20;
    static final int MAX_LABELS = 5;

    private static final Pattern APPLICATION = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N} ._+@:/-]{0,127}");
    private static final Pattern PROFILE = Pattern.compile("[\\p{L}\\p{N}]([\\p{L}\\p{N}._+@-]{0,62}[\\p{L}\\p{N}])?");
    private static final Pattern LABEL = Pattern.compile("[^\\p{Cntrl}*#?{}]{0,255}");

    /** Rejects invalid names and list sizes with {@link InvalidArgumentException}. */
    public EnvironmentQuery {
        applications = checked("application", applications, MAX_APPLICATIONS, APPLICATION,
                "1 to 128 letters, digits, blanks and ._+@:/-");
        profiles = checked("profile", profiles, Target.MAX_PROFILES, PROFILE,
                "1 to 64 letters and digits, with ._+@- between them");
        labels = checked("label", labels, MAX_LABELS, LABEL, "at most 255 characters other than *#?{}");
    }

    /** Returns the names of the files, without profile and extension. */
    List<String> fileNames() {
        return Stream.concat(Stream.of("application"), applications.stream()).distinct().toList();
    }

    private static List<String> checked(String field, List<String> names, int most, Pattern form, String expected) {
        if (names.isEmpty() || names.size() > most) {
            throw new InvalidArgumentException(field, names.size() + " names",
                    "1 to " + most + " names, separated by commas");
        }
        for (String name : names) {
            if (!form.matcher(name).matches() || name.contains("..")) {
                throw new InvalidArgumentException(field, name, expected + ", without two dots in a row");
            }
        }
        return List.copyOf(names);
    }
}
