package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.InstanceFilter.Attribute;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parses the syntax described at {@link InstanceFilter#parse}. Single use. */
final class FilterParser {

    /**
     * Limit (Service discovery): Characters of a filter.
     *
     * <p>Allows about twenty comparisons, and bounds the cost of matching.
     */
    private static final int MAX_CHARACTERS = 1024;

    /** Limit (Service discovery): Nesting depth of a filter. */
    private static final int MAX_DEPTH = 16;

    private static final String METADATA = "metadata";
    private static final String COMPARISON = "a comparison such as zone == \"a\", \"canary\" in tags, or healthy";
    private static final List<String> RESERVED = List.of("and", "or", "not", "in", "like");

    private final String field;
    private final String text;
    private final List<FilterToken> tokens;
    private int next;
    private int depth;

    FilterParser(String field, String text) {
        if (text.length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException(field, text, "at most " + MAX_CHARACTERS + " characters");
        }
        this.field = field;
        this.text = text;
        this.tokens = FilterToken.read(field, text);
    }

    InstanceFilter parse() {
        InstanceFilter filter = any();
        if (peek().kind() != FilterToken.Kind.END) {
            throw refused("and, or, or the end");
        }
        return filter;
    }

    private InstanceFilter any() {
        List<InstanceFilter> parts = new ArrayList<>(List.of(all()));
        while (skipWord("or")) {
            parts.add(all());
        }
        return parts.size() == 1 ? parts.getFirst() : new InstanceFilter.Any(parts);
    }

    private InstanceFilter all() {
        List<InstanceFilter> parts = new ArrayList<>(List.of(one()));
        while (skipWord("and")) {
            parts.add(one());
        }
        return parts.size() == 1 ? parts.getFirst() : new InstanceFilter.All(parts);
    }

    private InstanceFilter one() {
        if (++depth > MAX_DEPTH) {
            throw refused("nesting of at most " + MAX_DEPTH);
        }
        InstanceFilter filter;
        if (skipWord("not")) {
            filter = new InstanceFilter.Not(one());
        } else if (skipSymbol("(")) {
            filter = any();
            demandSymbol(")");
        } else {
            filter = comparison();
        }
        depth--;
        return filter;
    }

    private InstanceFilter comparison() {
        FilterToken left = peek();
        if (left.kind() == FilterToken.Kind.QUOTED || isBeforeIn()) {
            return tagged(value());
        }
        Optional<InstanceFilter.Flag> flag = constant(InstanceFilter.Flag.values(), left);
        if (flag.isPresent()) {
            next++;
            return flag.get();
        }
        Attribute attribute = attribute();
        if (skipSymbol("==")) {
            return new InstanceFilter.Equal(attribute, value());
        }
        if (skipSymbol("!=")) {
            return new InstanceFilter.Not(new InstanceFilter.Equal(attribute, value()));
        }
        if (skipWord("like")) {
            return new InstanceFilter.Like(attribute, new Wildcard(value()));
        }
        throw refused("==, != or like");
    }

    private boolean isBeforeIn() {
        int after = Math.min(next + 1, tokens.size() - 1);
        return peek().kind() == FilterToken.Kind.WORD && !RESERVED.contains(peek().text())
                && (tokens.get(after).isWord("in") || tokens.get(after).isWord("not"));
    }

    private InstanceFilter tagged(String tag) {
        boolean not = skipWord("not");
        if (!skipWord("in")) {
            throw refused("in");
        }
        if (!skipWord("tags")) {
            throw refused("tags");
        }
        InstanceFilter tagged = new InstanceFilter.Tagged(tag);
        return not ? new InstanceFilter.Not(tagged) : tagged;
    }

    private Attribute attribute() {
        FilterToken token = peek();
        Optional<InstanceFilter.Named> named = constant(InstanceFilter.Named.values(), token);
        if (named.isPresent()) {
            next++;
            return named.get();
        }
        if (token.isWord(METADATA)) {
            next++;
            demandSymbol("[");
            Attribute entry = new InstanceFilter.Metadata(value());
            demandSymbol("]");
            return entry;
        }
        if (token.kind() == FilterToken.Kind.WORD && token.text().startsWith(METADATA + '.')
                && token.text().length() > METADATA.length() + 1) {
            next++;
            return new InstanceFilter.Metadata(token.text().substring(METADATA.length() + 1));
        }
        throw refused(COMPARISON);
    }

    private String value() {
        FilterToken token = peek();
        if (token.kind() == FilterToken.Kind.QUOTED
                || (token.kind() == FilterToken.Kind.WORD && !RESERVED.contains(token.text()))) {
            next++;
            return token.text();
        }
        throw refused("a word, or a value in double quotes");
    }

    private static <E extends Enum<E>> Optional<E> constant(E[] constants, FilterToken token) {
        return Arrays.stream(constants)
                .filter(constant -> token.isWord(constant.name().toLowerCase(Locale.ROOT))).findFirst();
    }

    private FilterToken peek() {
        return tokens.get(next);
    }

    private boolean skipWord(String word) {
        boolean found = peek().isWord(word);
        next += found ? 1 : 0;
        return found;
    }

    private boolean skipSymbol(String symbol) {
        boolean found = peek().isSymbol(symbol);
        next += found ? 1 : 0;
        return found;
    }

    private void demandSymbol(String symbol) {
        if (!skipSymbol(symbol)) {
            throw refused(symbol);
        }
    }

    private InvalidArgumentException refused(String expected) {
        return FilterToken.refused(field, text, peek().at(), expected);
    }

    /**
     * A token of a filter.
     *
     * @param kind the token type
     * @param text the token's characters, without surrounding quotes
     * @param at zero-based offset in the filter
     */
    record FilterToken(Kind kind, String text, int at) {
        private static final String SYMBOLS = "()[]";

        enum Kind {
            WORD, QUOTED, SYMBOL, END
        }

        /** Tokenizes a filter; the last token is END. */
        static List<FilterToken> read(String field, String text) {
            List<FilterToken> tokens = new ArrayList<>();
            int at = 0;
            while (at < text.length()) {
                char c = text.charAt(at);
                if (Character.isWhitespace(c)) {
                    at++;
                } else if (c == '"') {
                    at = quoted(field, text, at, tokens);
                } else if (SYMBOLS.indexOf(c) >= 0) {
                    tokens.add(new FilterToken(Kind.SYMBOL, String.valueOf(c), at));
                    at++;
                } else if (c == '=' || c == '!') {
                    if (!text.startsWith("=", at + 1)) {
                        throw refused(field, text, at, "== or !=");
                    }
                    tokens.add(new FilterToken(Kind.SYMBOL, text.substring(at, at + 2), at));
                    at += 2;
                } else if (isWordCharacter(c)) {
                    int end = at;
                    while (end < text.length() && isWordCharacter(text.charAt(end))) {
                        end++;
                    }
                    tokens.add(new FilterToken(Kind.WORD, text.substring(at, end), at));
                    at = end;
                } else {
                    throw refused(field, text, at, "a word, a value in double quotes, a comparison or a parenthesis");
                }
            }
            tokens.add(new FilterToken(Kind.END, "", text.length()));
            return tokens;
        }

        boolean isWord(String word) {
            return kind == Kind.WORD && text.equals(word);
        }

        boolean isSymbol(String symbol) {
            return kind == Kind.SYMBOL && text.equals(symbol);
        }

        static InvalidArgumentException refused(String field, String filter, int at, String expected) {
            return new InvalidArgumentException(field, filter, expected + " at character " + (at + 1));
        }

        /** Within quotes, a backslash escapes the next character. */
        private static int quoted(String field, String text, int start, List<FilterToken> tokens) {
            StringBuilder value = new StringBuilder();
            for (int at = start + 1; at < text.length(); at++) {
                char c = text.charAt(at);
                if (c == '"') {
                    tokens.add(new FilterToken(Kind.QUOTED, value.toString(), start));
                    return at + 1;
                }
                if (c == '\\' && at + 1 < text.length()) {
                    at++;
                    c = text.charAt(at);
                }
                value.append(c);
            }
            throw refused(field, text, start, "a closing quote for the one");
        }

        private static boolean isWordCharacter(char c) {
            return Character.isLetterOrDigit(c) || "._-:*/".indexOf(c) >= 0;
        }
    }
}
