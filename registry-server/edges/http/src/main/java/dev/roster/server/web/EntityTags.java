package dev.roster.server.web;

import dev.roster.server.problem.ProblemException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The value of a conditional header: {@code *} or entity tags (RFC 9110 sections 8.8.3, 13.1.1 and 13.1.2). */
public record EntityTags(boolean isAny, List<Tag> tags) {

    /** One element of the list and the comma after it, if there is one. */
    private static final Pattern ELEMENT = Pattern
            .compile("\\G[ \\t,]*(W/)?\"([\\x21\\x23-\\x7e\\x80-\\x{ffff}]*)\"[ \\t]*(?:,[ \\t,]*|$)");

    /** An entity tag; {@code opaque} is the text between the quotes. */
    public record Tag(boolean isWeak, String opaque) {}

    public EntityTags {
        tags = List.copyOf(tags);
    }

    /** Parses a value. The name of the header appears in the problem if the value is malformed. */
    public static EntityTags parse(String header, String value) {
        if (value.strip().equals("*")) {
            return new EntityTags(true, List.of());
        }
        List<Tag> tags = new ArrayList<>();
        int end = 0;
        for (Matcher element = ELEMENT.matcher(value); element.find(); end = element.end()) {
            tags.add(new Tag(element.group(1) != null, element.group(2)));
        }
        if (tags.isEmpty() || end < value.length()) {
            throw ProblemException.invalidArgument(header, value,
                    "* or entity tags in quotes, separated by commas, such as \"3\"");
        }
        return new EntityTags(false, tags);
    }

    public int count() {
        return tags.size();
    }

    /** Returns the opaque part of each tag. Conditions of writes leave out weak tags. */
    public Stream<String> opaque(boolean weakly) {
        return tags.stream().filter(tag -> weakly || !tag.isWeak()).map(Tag::opaque);
    }

    /** Returns whether {@code If-None-Match} names a tag, by weak comparison. A malformed value matches nothing. */
    public static boolean isNamed(@Nullable String header, String tag) {
        return header != null && Arrays.stream(header.split(",")).map(String::strip)
                .anyMatch(one -> one.equals(tag) || one.equals("*") || strong(one).equals(strong(tag)));
    }

    private static String strong(String tag) {
        return tag.startsWith("W/") ? tag.substring(2) : tag;
    }
}
