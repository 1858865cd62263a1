package dev.roster.server.render;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.TextQuotes;
import java.util.Locale;
import java.util.regex.Pattern;

/** The syntax of a rendered file, which determines the safe characters and how values are quoted. */
enum Syntax {
    NGINX, HAPROXY, ENV, JSON, YAML, TOML, PROPERTIES, TEXT;

    /** Characters that cannot end a word, quote or line, or start a variable or comment, quoted or not. */
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9._:/@+\\[\\]-]*");

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}&&[^\\t]]");

    /** A shell takes a carriage return as part of a value, and nginx does not end a comment at one. */
    String withLineEnds(String template) {
        return this == TEXT ? template : template.replaceAll("\r+\n|\r", "\n");
    }

    /** Returns a value to be written unquoted, if that is safe. */
    String plain(String value) throws TemplateError {
        if (this == TEXT) {
            return line(value);
        }
        if (!WORD.matcher(value).matches()) {
            throw new TemplateError("the value has characters other than letters, digits and ._:/@+[]-, which could"
                    + " mean something in the syntax " + this + ". Write it as ${quote(…)}", value);
        }
        return value;
    }

    /** Returns a value as one quoted word of this syntax. */
    String quote(String value) throws TemplateError {
        return switch (this) {
            case NGINX -> '"' + without('$', line(value)).replaceAll("[\"\\\\]", "\\\\$0") + '"';
            // A percent sign begins an expression wherever HAProxy expects a format, whatever the quotes.
            case HAPROXY -> "'" + without('%', line(value)).replace("'", "'\\''") + "'";
            // Parsers disagree about backslashes in single quotes, and none allows a single quote there.
            case ENV -> line(value).contains("'") || value.contains("\\")
                    ? '"' + value.replaceAll("[\"\\\\$`]", "\\\\$0") + '"'
                    : "'" + value + "'";
            case JSON -> TextQuotes.quote(DocumentFormat.JSON, value);
            case YAML -> TextQuotes.quote(DocumentFormat.YAML, value);
            case TOML -> TextQuotes.quote(DocumentFormat.TOML, value);
            case PROPERTIES -> TextQuotes.quote(DocumentFormat.PROPERTIES, value);
            case TEXT -> line(value);
        };
    }

    private String line(String value) throws TemplateError {
        if (CONTROL.matcher(value).find()) {
            throw new TemplateError(
                    "the value has a line break or another control character, which the syntax " + this
                            + " can't quote. If it is meant to be several lines of the file, write it as ${…?no_esc}",
                    value);
        }
        return value;
    }

    private String without(char sign, String value) throws TemplateError {
        if (value.indexOf(sign) >= 0) {
            throw new TemplateError("the value has a " + sign + ", which " + this
                    + " would expand even within quotes. Replace it, as by ?replace('" + sign + "', '')", value);
        }
        return value;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
